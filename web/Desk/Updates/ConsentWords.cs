using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts about updates that several centres co-publish.</summary>
internal static class ConsentWords
{
    extension(DeskWords words)
    {
        public string WhatIsChanged => words["Hva har dere endret?", "Kva har de endra?", "What have you changed?"];
        public string OnlyCorrection => words["Bare en retting", "Berre ei retting", "Only a correction"];
        public string CorrectionMeans => words[
            "Navnene blir stående. De andre ser hva som er rettet.",
            "Namna blir ståande. Dei andre ser kva som er retta.",
            "The names stay. The others see what was corrected."];
        public string NewContent => words["Nytt innhold", "Nytt innhald", "New content"];
        public string NewContentMeans => words[
            "Saken får bare deres navn. De andre blir spurt igjen, og får navnet sitt tilbake når de svarer ja.",
            "Saka får berre namnet dykkar. Dei andre blir spurde igjen, og får namnet sitt tilbake når dei svarer ja.",
            "The update will have only your name. The others are asked again, and their names return when they say yes."];
        public string WhatTheySaid => words["Svar fra de andre", "Svar frå dei andre", "Answers from the others"];
        public string TakeBackQuestion => words[
            "Ta tilbake spørsmålet", "Ta tilbake spørsmålet", "Withdraw the invitation"];
        public string EraseWords => words["Slett det som er skrevet", "Slett det som er skrive", "Erase what was written"];
        public string QuestionTakenBack => words[
            "Spørsmålet er tatt tilbake.", "Spørsmålet er teke tilbake.", "The invitation has been withdrawn."];
        public string AskedAgain => words[
            "spurt igjen om det nye innholdet",
            "spurde igjen om det nye innhaldet",
            "asked again about the new content"];
        public string HasWrittenAnew => words[
            "har skrevet noe nytt siden dere sa ja. Navnet deres står ikke på saken nå. Står dere bak det som står her?",
            "har skrive noko nytt sidan de sa ja. Namnet dykkar står ikkje på saka no. Står de bak det som står her?",
            "has written something new since you said yes. Your name is not on the update now. Do you stand behind what it says?"];
        public string HasCorrected => words[
            "har rettet saken siden dere sa ja. Navnet deres står fortsatt på den.",
            "har retta saka sidan de sa ja. Namnet dykkar står framleis på ho.",
            "has corrected the update since you said yes. Your name is still on it."];
        public string WhatIsNew => words[
            "Dette er endret siden dere sa ja", "Dette er endra sidan de sa ja", "What has changed since you said yes"];
        public string HasNewContent => words[
            "Saken har fått nytt innhold siden du åpnet den. Les den igjen, og svar så.",
            "Saka har fått nytt innhald sidan du opna ho. Les ho igjen, og svar så.",
            "The update has new content since you opened it. Read it again, and then answer."];
        public string InYourWords => words[
            "Skriv noe til dem som eier saken",
            "Skriv noko til dei som eig saka",
            "Write to the centre that owns the update"];
        public string InYourWordsLead => words[
            "Bare de og dere ser det. Skriv ikke om enkeltpersoner.",
            "Berre dei og de ser det. Skriv ikkje om enkeltpersonar.",
            "Only they and you see it. Do not write about individuals."];
        public string IsPublicAlready => words[
            "Saken er allerede publisert, og alle kan lese den.",
            "Saka er alt publisert, og alle kan lese ho.",
            "The update is already published, and anyone can read it."];
        public string IsOutForMembers => words[
            "Saken er allerede publisert for medlemmene.",
            "Saka er alt publisert for medlemmene.",
            "The update is already published for the members."];
        public string IsNotPublicYet => words[
            "Saken er ikke publisert ennå.",
            "Saka er ikkje publisert enno.",
            "The update is not published yet."];
        public string YesMeans => words[
            "Et ja setter navnet deres på teksten slik den står. Må noe endres først, svar nei og skriv hva.",
            "Eit ja set namnet dykkar på teksten slik han står. Må noko endrast først, svar nei og skriv kva.",
            "A yes puts your name on the text as it stands. If it must change first, say no and write how."];
        public string ReadInvitation => words["Les og svar", "Les og svar", "Read and answer"];
        public string InviteAgain => words["Spør igjen", "Spør igjen", "Ask again"];
        public string InviteAgainAfterChange => words[
            "Endrer dere teksten, kan dere spørre dem igjen.",
            "Endrar de teksten, kan de spørje dei igjen.",
            "If you change the text, you can ask them again."];
        public string YouWrote => words["Dere skrev:", "De skreiv:", "You wrote:"];
        public string Noted => words["Greit", "Greitt", "OK"];
        public string WeStandBehindIt => words["Ja, vi står bak", "Ja, vi står bak", "Yes, we stand behind it"];
        public string AsksWhetherYouStandBehindIt => words[
            "spør om dere står bak denne saken.",
            "spør om de står bak denne saka.",
            "asks whether you stand behind this update."];
        public string TakeOurNameAway => words["Ta bort navnet vårt", "Ta bort namnet vårt", "Remove our name"];

        /// <summary>Says that nobody at a centre can answer at the desk.</summary>
        /// <param name="telephone">The centre's telephone number; null if it is unknown.</param>
        public string NobodyAtTheDesk(string? telephone) => string.IsNullOrEmpty(telephone)
            ? words[
                "Ingen der bruker skrivebordet ennå: ring dem",
                "Ingen der bruker skrivebordet enno: ring dei",
                "Nobody there uses the desk yet: ring them"]
            : words[
                $"Ingen der bruker skrivebordet ennå: ring dem på {telephone}",
                $"Ingen der bruker skrivebordet enno: ring dei på {telephone}",
                $"Nobody there uses the desk yet: ring them on {telephone}"];

        /// <summary>Says which centres are asked and have not answered.</summary>
        /// <param name="names">Their names, as a list in a sentence.</param>
        /// <param name="count">Their number.</param>
        public string AwaitingAnswerFrom(string names, int count) => count switch
        {
            > 3 => words[
                $"{count} sentre er spurt om de står bak saken.",
                $"{count} senter er spurde om dei står bak saka.",
                $"We have asked {count} centres whether they stand behind the update."],
            1 => words[
                $"{names} er spurt om de står bak saken.",
                $"{names} er spurd om dei står bak saka.",
                $"We have asked {names} whether they stand behind the update."],
            _ => words[
                $"{names} er spurt om de står bak saken.",
                $"{names} er spurde om dei står bak saka.",
                $"We have asked {names} whether they stand behind the update."],
        };

        /// <summary>Says what has happened to the picture, to each file, and to films and sound.</summary>
        public IEnumerable<string> DescribeNonTextChanges(UpdateContent before, UpdateContent after) =>
        [
            .. words.DescribePictureChanges(before.Pictures, after.Pictures),
            .. before.Byline == after.Byline ? [] : new[] { after.Byline is null ? words.RemovedItem(words.Byline) : $"{words.Byline}: {after.Byline}" },
            .. after.Files.ExceptBy(before.Files.Select(it => it.Id), it => it.Id).Select(file => before.Files.Any(it => it.Address == file.Address)
                ? words.NewVersionOf(file.Name) : words[$"Ny fil: {file.Name}", $"Ny fil: {file.Name}", $"New file: {file.Name}"]),
            .. before.Files.ExceptBy(after.Files.Select(it => it.Address), it => it.Address)
                .Select(it => words.RemovedItem(it.Name.Length > 0 ? it.Name : words["en fil", "ei fil", "a file"])),
            .. after.Media.Except(before.Media).Select(link => words[
                $"Ny eller endret lenke: {link.Url}",
                $"Ny eller endra lenke: {link.Url}",
                $"New or changed link: {link.Url}"]),
            .. before.Media.Select(it => it.Url).Except(after.Media.Select(it => it.Url)).Select(words.RemovedItem),
        ];

        private IEnumerable<string> DescribePictureChanges(IReadOnlyList<UpdatePicture> before, IReadOnlyList<UpdatePicture> after)
        {
            foreach (var (index, picture) in after.Index().Where(it => !before.Contains(it.Item)))
            {
                var change = before.Any(it => it.Id == picture.Id)
                    ? words["Ny bildetekst eller fotograf.", "Ny bildetekst eller fotograf.", "New caption or photographer."]
                    : words["Nytt bilde.", "Nytt bilde.", "New picture."];
                yield return after.Count == 1 ? change : $"{words.Picture} {index + 1}: {change}";
            }

            var oldIds = before.Select(it => it.Id).ToArray();
            var newIds = after.Select(it => it.Id).ToArray();
            foreach (var removed in before.ExceptBy(newIds, it => it.Id))
            {
                yield return words.RemovedItem(removed.Caption is { } caption ? $"{words.Picture} {words.InQuotationMarks(caption)}" : words.Picture);
            }

            if (!oldIds.Intersect(newIds).SequenceEqual(newIds.Intersect(oldIds)))
            {
                yield return words["Bildene har ny rekkefølge.", "Bilda har ny rekkjefølgje.", "The pictures are in a new order."];
            }
        }

        private string RemovedItem(string item) => words[$"Tatt bort: {item}", $"Teke bort: {item}", $"Removed: {item}"];

        /// <summary>What the centre itself has answered.</summary>
        public string DescribeOwnConsent(ConsentState consent) => consent switch
        {
            ConsentState.Accepted => words["Dere står bak saken.", "De står bak saka.", "You stand behind the update."],
            ConsentState.Withdrawn => words[
                "Dere tok bort navnet deres.", "De tok bort namnet dykkar.", "You removed your name."],
            _ => words["Dere har svart nei.", "De har svart nei.", "You have said no."],
        };

        public string ConsentLabel(ConsentState consent) => consent switch
        {
            ConsentState.Owner => words["eier", "eigar", "owner"],
            ConsentState.Invited => words["har ikke svart", "har ikkje svart", "has not answered"],
            ConsentState.Accepted => words["står bak", "står bak", "stands behind it"],
            ConsentState.Declined => words["sa nei", "sa nei", "said no"],
            _ => words["tok bort navnet sitt", "tok bort namnet sitt", "removed its name"],
        };
    }
}
