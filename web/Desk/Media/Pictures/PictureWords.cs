using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Pictures;

/// <summary>The texts about pictures.</summary>
internal static class PictureWords
{
    extension(DeskWords words)
    {
        public string Picture => words["Bilde", "Bilde", "Photo"];
        public string ChoosePicture => words["Legg til bilde", "Legg til bilde", "Add a photo"];
        public string ChoosePictures => words["Legg til bilder", "Legg til bilde", "Add photos"];
        public string Caption => words["Bildetekst", "Bildetekst", "Caption"];
        public string Credit => words["Fotograf", "Fotograf", "Photographer"];
        public string Byline => words["Skrevet av", "Skriven av", "Written by"];
        public string MovePictureUp => words["Flytt opp", "Flytt opp", "Move up"];
        public string MovePictureDown => words["Flytt ned", "Flytt ned", "Move down"];
        public string PutPictureFirst => words["Sett først", "Set først", "Move to top"];
        public string FirstPictureLeads => words[
            "Det første bildet står øverst. Beskrivelsen kan gjelde alle.",
            "Det første bildet står øvst. Skildringa kan gjelde alle.",
            "The first photo appears at the top. Its description can cover them all."];
        public string CheckOldDescription => words[
            "Ikke lagret ennå. Beskrivelsen gjelder det gamle bildet. Skriv hva det nye viser.",
            "Ikkje lagra enno. Skildringa gjeld det gamle bildet. Skriv kva det nye viser.",
            "Not saved yet. The description belongs to the old photo. Describe the new one."];
        public string SendingPicture => words["Laster opp", "Lastar opp", "Uploading"];
        public string PictureNotSent => words[
            "Bildet kom ikke fram. Velg det på nytt. Alt annet står her fortsatt.",
            "Bildet kom ikkje fram. Vel det på nytt. Alt anna står her framleis.",
            "The photo could not be uploaded. Please select it again. The rest of your work has been kept."];
        public string ErasePictureEverywhere => words[
            "Slett bildet overalt",
            "Slett bildet overalt",
            "Erase photo everywhere"];
        public string ErasingPictureMeans => words[
            "Bildet og bildeteksten blir borte fra alle saker, aktiviteter og sider, også fra tidligere versjoner. Si fra selv til andre som kan ha delt det.",
            "Bildet og bildeteksten blir borte frå alle saker, aktivitetar og sider, òg frå tidlegare versjonar. Sei frå sjølv til andre som kan ha delt det.",
            "The photo and its caption will be removed from all updates, activities and pages, including earlier versions. Nobody is notified, so tell anyone who may have shared it."];
        public string PhotoIsErasedFrom => words[
            "Bildet blir slettet herfra:", "Bildet blir sletta herifrå:", "The photo will be erased from:"];
        public string PhotoIsUnused => words[
            "Bildet er ikke lagret i noen sak, aktivitet eller side.",
            "Bildet er ikkje lagra i noka sak, aktivitet eller side.",
            "The photo has not been saved in any update, activity or page."];
        public string OnlyInEarlierVersion => words[
            "i en tidligere versjon", "i ein tidlegare versjon", "in an earlier version"];
        public string ErasedPhotoStaysOut => words[
            "Kommer det samme bildet igjen fra nettsiden deres eller et program, tar vi det ikke inn. En utgave som er beskåret, forminsket eller lagret på nytt, regnes som et annet bilde.",
            "Kjem det same bildet att frå nettsida dykkar eller eit program, tek vi det ikkje inn. Ei utgåve som er skoren til, forminska eller lagra på nytt, blir rekna som eit anna bilde.",
            "If your website or a program sends the same photo again, it will be left out. A cropped, resized or re-saved version counts as a different photo."];
        public string NameOfPhotoPlace(PhotoPlace place) => place switch
        {
            PhotoPlace.Update => words["Sak", "Sak", "Update"],
            PhotoPlace.Activity => words["Aktivitet", "Aktivitet", "Activity"],
            PhotoPlace.CentreProfile => words["Senterets side", "Sida til senteret", "Centre page"],
            _ => words.Logo,
        };
        public string PhotoWasErased => words[
            "Dere har slettet dette bildet overalt, kanskje fordi noen ba om det. Vil dere bruke det likevel?",
            "De har sletta dette bildet overalt, kanskje fordi nokon bad om det. Vil de bruke det likevel?",
            "This photo was erased everywhere, perhaps at someone’s request. Do you still want to use it?"];
        public string TickAndChooseAgain => words[
            "Da krysser du av for det, og velger bildet på nytt.",
            "Då kryssar du av for det, og vel bildet på nytt.",
            "If so, tick the box and select the photo again."];
        public string UseErasedPhoto => words[
            "Ja, bruk bildet likevel", "Ja, bruk bildet likevel", "Yes, use the photo anyway"];
        public string PicturesLeftOut => words[
            "Teksten er limt inn uten disse bildene",
            "Teksten er limt inn utan desse bilda",
            "These images could not be pasted"];
        public string PicturesComeAlong => words[
            "Bildene blir også slik du ser dem her.",
            "Bilda blir òg slik du ser dei her.",
            "The photos shown here will be restored too."];
        public string Logo => words["Logo", "Logo", "Logo"];
        public string RemoveLogo => words["Ta bort logoen", "Ta bort logoen", "Remove logo"];
        public string LogoIsWhole => words[
            "Logoen vises alltid hel, på hvit bakgrunn.",
            "Logoen blir alltid vist heil, på kvit bakgrunn.",
            "The logo is always shown uncropped on a white background."];
        public string AnotherPicture => words["Velg et annet bilde", "Vel eit anna bilde", "Replace photo"];
        public string RemovePicture => words["Ta bort bildet", "Ta bort bildet", "Remove photo"];
        public string WhatItShows => words[
            "Hva viser bildet? For dem som ikke ser det",
            "Kva viser bildet? For dei som ikkje ser det",
            "Describe the photo"];
        public string OnlyDecorates => words[
            "Bildet er bare til pynt", "Bildet er berre til pynt", "This photo is decorative"];
        public string DescribePicture => words[
            "Skriv hva bildet viser, eller kryss av for at det bare er til pynt.",
            "Skriv kva bildet viser, eller kryss av for at det berre er til pynt.",
            "Describe the photo, or mark it as decorative."];
        public string UnreadablePicture => words[
            "Vi kan ikke lese dette bildet. Ta et skjermbilde av det og velg det, eller send bildet til deg selv på e-post fra telefonen. Da virker det.",
            "Vi kan ikkje lese dette bildet. Ta eit skjermbilde av det og vel det, eller send bildet til deg sjølv på e-post frå telefonen. Då verkar det.",
            "We cannot read this photo. Try uploading a screenshot of it, or e-mail it to yourself from your phone and upload that copy."];

        /// <summary>The script puts the label of the button in place of the ellipsis.</summary>
        public string ButtonWaitsForPictures => words[
            "«…» skjer av seg selv når bildene er framme. Bli på siden.",
            "«…» skjer av seg sjølv når bileta er framme. Bli på sida.",
            "‘…’ will continue once the pictures have arrived. Stay on this page."];

        /// <summary>The script puts the label of the button in place of the ellipsis.</summary>
        public string ButtonNeedsDescription => words[
            "Beskriv det første bildet når det vises, og trykk på «…» igjen.",
            "Beskriv det første bildet når det kjem fram, og trykk på «…» igjen.",
            "Describe the first picture when it appears, then press ‘…’ again."];

        public string WaitingButtonStopped => words[
            "Ikke lagret eller publisert ennå. Se over, og trykk på knappen igjen.",
            "Ikkje lagra eller publisert enno. Sjå over, og trykk på knappen igjen.",
            "Not saved or published yet. Check the form, then press the button again."];
    }
}
