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
        public string WhatIsChanged => words["Hva har dere endret?", "Kva har de endra?", "What kind of change is this?"];
        public string OnlyCorrection => words["Bare en retting", "Berre ei retting", "Minor correction"];
        public string CorrectionMeans => words[
            "Navnene blir stående. De andre ser hva som er rettet.",
            "Namna blir ståande. Dei andre ser kva som er retta.",
            "Co-publishers keep their names on the update and can see what you changed."];
        public string NewContent => words["Nytt innhold", "Nytt innhald", "New content"];
        public string NewContentMeans => words[
            "Saken får bare deres navn. De andre blir spurt igjen, og får navnet sitt tilbake når de svarer ja.",
            "Saka får berre namnet dykkar. Dei andre blir spurde igjen, og får namnet sitt tilbake når dei svarer ja.",
            "Co-publishers are invited again. Their names are removed from the update until they accept."];
        public string WhatTheySaid => words["Svar fra de andre", "Svar frå dei andre", "Co-publishers"];
        public string TakeBackQuestion => words[
            "Ta tilbake spørsmålet", "Ta tilbake spørsmålet", "Withdraw invitation"];
        public string EraseWords => words["Slett det som er skrevet", "Slett det som er skrive", "Erase comment"];
        public string QuestionTakenBack => words[
            "Spørsmålet er tatt tilbake.", "Spørsmålet er teke tilbake.", "Invitation withdrawn."];
        public string AskedAgain => words[
            "spurt igjen om det nye innholdet",
            "spurde igjen om det nye innhaldet",
            "invited again after the content changed"];
        public string HasWrittenAnew => words[
            "har skrevet noe nytt siden dere sa ja. Navnet deres står ikke på saken nå. Står dere bak det som står her?",
            "har skrive noko nytt sidan de sa ja. Namnet dykkar står ikkje på saka no. Står de bak det som står her?",
            "has changed this update since you accepted, so your name has been removed. Co-publish the new version?"];
        public string HasCorrected => words[
            "har rettet saken siden dere sa ja. Navnet deres står fortsatt på den.",
            "har retta saka sidan de sa ja. Namnet dykkar står framleis på ho.",
            "has made a correction since you accepted. You are still a co-publisher."];
        public string WhatIsNew => words[
            "Dette er endret siden dere sa ja", "Dette er endra sidan de sa ja", "Changes since you accepted"];
        public string HasChangedSinceYourNo => words[
            "har endret saken siden dere sa nei, og spør igjen. Står dere bak den nå?",
            "har endra saka sidan de sa nei, og spør igjen. Står de bak ho no?",
            "has changed this update since you declined, and invites you again. Co-publish the new version?"];
        public string ChangedSinceYourNo => words[
            "Dette er endret siden dere sa nei", "Dette er endra sidan de sa nei", "Changes since you declined"];
        public string SendCommentToOwner => words["Send meldingen", "Send meldinga", "Send comment"];
        public string ContinueEarlierComment => words[
            "Det dere skrev før, står i feltet. Skriv videre under det.",
            "Det de skreiv før, står i feltet. Skriv vidare under det.",
            "The box has what you wrote before. Continue below it."];
        public string CommentReplacesEarlier => words[
            "En ny melding erstatter den dere skrev før.",
            "Ei ny melding erstattar den de skreiv før.",
            "A new comment replaces your earlier one."];
        public string AnsweredTextIsErased => words[
            "Teksten dere svarte på, er slettet, så vi kan ikke vise hva som er endret.",
            "Teksten de svara på, er sletta, så vi kan ikkje vise kva som er endra.",
            "The text you replied to has been erased, so we cannot show what has changed."];
        public string HasNewContent => words[
            "Saken har fått nytt innhold siden du åpnet den. Les den igjen, og svar så.",
            "Saka har fått nytt innhald sidan du opna ho. Les ho igjen, og svar så.",
            "This update has changed since you opened it. Review it before you reply."];
        public string InYourWords => words[
            "Skriv noe til dem som eier saken",
            "Skriv noko til dei som eig saka",
            "Add a comment for the publisher"];
        public string InYourWordsLead => words[
            "Bare de, dere og de som drifter nettstedet, kan se det. Skriv ikke om enkeltpersoner.",
            "Berre dei, de og dei som driftar nettstaden, kan sjå det. Skriv ikkje om enkeltpersonar.",
            "Only your organisation, theirs and the site’s operators can see this. Do not include personal details."];
        public string IsPublicAlready => words[
            "Saken er allerede publisert, og alle kan lese den.",
            "Saka er alt publisert, og alle kan lese ho.",
            "This update has already been published, and anyone can read it."];
        public string IsOutForMembers => words[
            "Saken er allerede publisert for medlemmene.",
            "Saka er alt publisert for medlemmene.",
            "This update has already been published to members."];
        public string IsNotPublicYet => words[
            "Saken er ikke publisert ennå.",
            "Saka er ikkje publisert enno.",
            "This update has not been published yet."];
        public string YesMeans => words[
            "Et ja setter navnet deres på teksten slik den står. Må noe endres først, svar nei og skriv hva.",
            "Eit ja set namnet dykkar på teksten slik han står. Må noko endrast først, svar nei og skriv kva.",
            "Co-publishing puts your name to the text as it stands. If you would like anything changed first, decline and explain what."];
        public string ReadInvitation => words["Les og svar", "Les og svar", "Read"];
        public string InviteAgain => words["Spør igjen", "Spør igjen", "Invite again"];
        public string RemoveCoPublisher => words["Fjern fra saken", "Fjern frå saka", "Remove co-publisher"];
        public string RemovingCoPublisherMeans => words[
            "De får beskjed, og står ikke lenger bak saken. Har de kommentert, blir det slettet. De kan fortsatt lese saken, og dere kan spørre dem igjen.",
            "Dei får beskjed, og står ikkje lenger bak saka. Har dei kommentert, blir det sletta. Dei kan framleis lese saka, og de kan spørje dei igjen.",
            "They will be notified, and their name and any comment will be removed. They can still read the update, and you can invite them again."];
        public string HasRemovedYourName => words[
            "har fjernet navnet deres fra saken.",
            "har fjerna namnet dykkar frå saka.",
            "has removed you as a co-publisher of this update."];
        public string YouWrote => words["Dere skrev:", "De skreiv:", "You wrote:"];
        public string Noted => words["Greit", "Greitt", "Dismiss"];
        public string WeStandBehindIt => words["Ja, vi står bak", "Ja, vi står bak", "Co-publish"];
        public string AsksWhetherYouStandBehindIt => words[
            "spør om dere står bak denne saken.",
            "spør om de står bak denne saka.",
            "invites you to co-publish this update."];
        public string TakeOurNameAway => words["Ta bort navnet vårt", "Ta bort namnet vårt", "Stop co-publishing"];

        /// <summary>Says that nobody at a centre can answer at the desk.</summary>
        /// <param name="telephone">The centre's telephone number; null if it is unknown.</param>
        public string NobodyCanAnswerNotice(string? telephone) => string.IsNullOrEmpty(telephone)
            ? words[
                "Ingen der bruker skrivebordet ennå: ring dem",
                "Ingen der bruker skrivebordet enno: ring dei",
                "No one there uses the desk yet, so give them a call"]
            : words[
                $"Ingen der bruker skrivebordet ennå: ring dem på {telephone}",
                $"Ingen der bruker skrivebordet enno: ring dei på {telephone}",
                $"No one there uses the desk yet, so call them on {telephone}"];

        /// <summary>Says which centres are asked and have not answered.</summary>
        /// <param name="names">Their names, as a list in a sentence.</param>
        /// <param name="count">Their number.</param>
        public string AwaitingAnswerFrom(string names, int count) => count switch
        {
            > 3 => words[
                $"{count} sentre er spurt om de står bak saken.",
                $"{count} senter er spurde om dei står bak saka.",
                $"We have invited {count} centres to co-publish it."],
            1 => words[
                $"{names} er spurt om de står bak saken.",
                $"{names} er spurd om dei står bak saka.",
                $"We have invited {names} to co-publish it."],
            _ => words[
                $"{names} er spurt om de står bak saken.",
                $"{names} er spurde om dei står bak saka.",
                $"We have invited {names} to co-publish it."],
        };

        /// <summary>Says what has happened to the picture, to each file, and to films and sound.</summary>
        public IEnumerable<string> DescribeNonTextChanges(UpdateContent before, UpdateContent after) =>
        [
            .. words.DescribePictureChanges(before.Pictures, after.Pictures),
            .. before.Byline == after.Byline ? [] : new[] { after.Byline is null ? words.RemovedItemLabel(words.Byline) : $"{words.Byline}: {after.Byline}" },
            .. after.Files.ExceptBy(before.Files.Select(it => it.Id), it => it.Id).Select(file => before.Files.Any(it => it.Address == file.Address)
                ? words.NewVersionLabel(file.Name) : words[$"Ny fil: {file.Name}", $"Ny fil: {file.Name}", $"New file: {file.Name}"]),
            .. before.Files.ExceptBy(after.Files.Select(it => it.Address), it => it.Address)
                .Select(it => words.RemovedItemLabel(it.Name.Length > 0 ? it.Name : words["en fil", "ei fil", "a file"])),
            .. after.Media.Except(before.Media).Select(link => words[
                $"Ny eller endret lenke: {link.Url}",
                $"Ny eller endra lenke: {link.Url}",
                $"New or changed link: {link.Url}"]),
            .. before.Media.Select(it => it.Url).Except(after.Media.Select(it => it.Url)).Select(words.RemovedItemLabel),
        ];

        private IEnumerable<string> DescribePictureChanges(IReadOnlyList<UpdatePicture> before, IReadOnlyList<UpdatePicture> after)
        {
            foreach (var (index, picture) in after.Index().Where(it => !before.Contains(it.Item)))
            {
                var change = before.Any(it => it.Id == picture.Id)
                    ? words["Ny bildetekst eller fotograf.", "Ny bildetekst eller fotograf.", "Caption or photographer changed."]
                    : words["Nytt bilde.", "Nytt bilde.", "New photo."];
                yield return after.Count == 1 ? change : $"{words.Picture} {index + 1}: {change}";
            }

            var oldIds = before.Select(it => it.Id).ToArray();
            var newIds = after.Select(it => it.Id).ToArray();
            foreach (var removed in before.ExceptBy(newIds, it => it.Id))
            {
                yield return words.RemovedItemLabel(removed.Caption is { } caption ? $"{words.Picture} {words.InQuotationMarks(caption)}" : words.Picture);
            }

            if (!oldIds.Intersect(newIds).SequenceEqual(newIds.Intersect(oldIds)))
            {
                yield return words["Bildene har ny rekkefølge.", "Bilda har ny rekkjefølgje.", "Photos reordered."];
            }
        }

        private string RemovedItemLabel(string item) => words[$"Tatt bort: {item}", $"Teke bort: {item}", $"Removed: {item}"];

        /// <summary>What the centre itself has answered.</summary>
        public string DescribeOwnConsent(ConsentState consent) => consent switch
        {
            ConsentState.Accepted => words["Dere står bak saken.", "De står bak saka.", "You are a co-publisher of this update."],
            ConsentState.Withdrawn => words[
                "Dere tok bort navnet deres.", "De tok bort namnet dykkar.", "You stopped co-publishing this update."],
            _ => words["Dere har svart nei.", "De har svart nei.", "You declined."],
        };

        /// <summary>An organisation's answer, in a notice.</summary>
        public string AnswerSentence(string name, ConsentState consent) => consent switch
        {
            ConsentState.Accepted when words.IsEnglish => $"{name} is now a co-publisher",
            ConsentState.Declined when words.IsEnglish => $"{name} declined to co-publish",
            _ => $"{name} {words.ConsentLabel(consent)}",
        };

        public string ConsentLabel(ConsentState consent) => consent switch
        {
            ConsentState.Owner => words["eier", "eigar", "owner"],
            ConsentState.Invited => words["har ikke svart", "har ikkje svart", "awaiting reply"],
            ConsentState.Accepted => words["står bak", "står bak", "accepted"],
            ConsentState.Declined => words["sa nei", "sa nei", "declined"],
            _ => words["tok bort navnet sitt", "tok bort namnet sitt", "withdrew"],
        };
    }
}
