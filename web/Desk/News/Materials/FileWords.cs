using System.Globalization;
using NetworkBackend.Files;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Materials;

/// <summary>The texts about files and materials.</summary>
internal static class FileWords
{
    extension(DeskWords words)
    {
        public string AttachFile => words["Legg ved fil", "Legg ved fil", "Attach a file"];
        public string AttachAnother => words["Legg ved en fil til", "Legg ved ei fil til", "Attach another file"];
        public string NewVersionLabel(string name) => words[
            $"Ny versjon av «{name}»", $"Ny versjon av «{name}»", $"New version of ‘{name}’"];
        public string RemoveFile => words["Ta bort fila", "Ta bort fila", "Remove file"];
        public string AddressStays => words[
            "Lenka til fila er den samme når du legger inn en ny versjon. Den kan stå på papir.",
            "Lenkja til fila er den same når du legg inn ein ny versjon. Ho kan stå på papir.",
            "The link stays the same when you upload a new version, so it is safe to use in print."];
        public string CannotReadText => words[
            "Vi kan ikke lese teksten i denne fila. Søket finner den ikke, og du må selv se etter at den ikke har opplysninger om noen. "
                + "Er den ikke skannet eller låst, kan du prøve å legge den ved en gang til.",
            "Vi kan ikkje lese teksten i denne fila. Søket finn ho ikkje, og du må sjølv sjå etter at ho ikkje har opplysningar om nokon. "
                + "Er ho ikkje skanna eller låst, kan du prøve å leggje ho ved ein gong til.",
            "We cannot read the text in this file, so it will not be searchable. Check it yourself for personal "
            + "details. Unless it is scanned or password-protected, try attaching it again."];
        public string CannotReadAll => words[
            "Vi kan ikke lese alt i denne fila. Den har sider som er bilder, eller er svært lang. Se selv etter opplysninger om noen.",
            "Vi kan ikkje lese alt i denne fila. Ho har sider som er bilete, eller er svært lang. Sjå sjølv etter opplysningar om nokon.",
            "We could only read part of this file, because it is very long or some pages are images. Check it yourself for personal details."];
        public string AuthorsOfFile => words[
            "Alle som laster ned fila, kan se hvem som har skrevet i den:",
            "Alle som lastar ned fila, kan sjå kven som har skrive i ho:",
            "Anyone who downloads the file can see its authors:"];
        public string TitleOfFile => words["Fila har tittelen:", "Fila har tittelen:", "The file’s title is:"];
        public string IsMaterial => words[
            "Er dette noe folk kan bruke lenge?",
            "Er dette noko folk kan bruke lenge?",
            "Is this a lasting resource?"];
        public string MaterialMeans => words[
            "Da står det også under Ressurser, hvor gammelt det enn er, så lenge et senter står bak.",
            "Då står det òg under Ressursar, kor gammalt det enn er, så lenge eit senter står bak.",
            "If so, it will also be listed under Materials for as long as it is published or co-published by a centre."];
        public string JustNews => words["Nei, det er en nyhet", "Nei, det er ei nyheit", "No, it is news"];
        public string WhomItIsFor => words[
            "Hvem er det for? Uten kryss er det for alle.",
            "Kven er det for? Utan kryss er det for alle.",
            "Who is it for? Leave blank if it is for everyone."];
        public string FilmOrSound => words[
            "Lenke til film eller lyd", "Lenkje til film eller lyd", "Link to video or audio"];
        public string HowLong => words[
            "Hvor lenge varer det? Skriv for eksempel 12:30",
            "Kor lenge varer det? Skriv til dømes 12:30",
            "Length, for example 12:30"];
        public string HasCaptions => words[
            "Har teksting, eller det som blir sagt som tekst",
            "Har teksting, eller det som blir sagt som tekst",
            "Has subtitles or a transcript"];
        public string OnlySound => words["Det er bare lyd", "Det er berre lyd", "Audio only"];

        public string DescribeFileFault(FileFault fault, string name) => fault switch
        {
            FileFault.Empty => words[
                $"Fila «{name}» er tom. Åpne den og lagre den på nytt.",
                $"Fila «{name}» er tom. Opne ho og lagre ho på nytt.",
                $"The file ‘{name}’ is empty. Open it and save it again."],
            FileFault.TooLarge => words[
                $"Fila «{name}» er for stor. Den kan være {Most} MB. Gjør bildene i den mindre, eller legg film på nett og lim inn lenka.",
                $"Fila «{name}» er for stor. Ho kan vere {Most} MB. Gjer bilda i ho mindre, eller legg film på nett og lim inn lenkja.",
                $"The file ‘{name}’ is over the {Most} MB limit. Compress its images or, if it is a video, upload it to a video site and paste the link."],
            FileFault.OtherKind => words[
                $"Fila «{name}» er skadet, eller noe annet enn navnet sier. Åpne den, og lagre den som PDF.",
                $"Fila «{name}» er skadd, eller noko anna enn namnet seier. Opne ho, og lagre ho som PDF.",
                $"The file ‘{name}’ is damaged or does not match its file type. Open it and save it as a PDF."],
            FileFault.Busy => words[
                $"Vi rakk ikke å ta imot «{name}». Legg den ved en gang til.",
                $"Vi rakk ikkje å ta imot «{name}». Legg ho ved ein gong til.",
                $"We were too busy to process ‘{name}’. Please attach it again."],
            _ when Path.GetExtension(name).ToUpperInvariant() is ".JPG" or ".JPEG" or ".PNG" or ".WEBP" or ".GIF" or ".HEIC" => words[
                $"«{name}» er et bilde. Legg det til som bilde, ikke som fil.",
                $"«{name}» er eit bilde. Legg det til som bilde, ikkje som fil.",
                $"‘{name}’ is an image. Add it as a photo instead."],
            _ => words[
                $"Vi kan ikke ta imot «{name}». Lagre den som PDF først.",
                $"Vi kan ikkje ta imot «{name}». Lagre ho som PDF først.",
                $"‘{name}’ is not a supported file type. Save it as a PDF first."],
        };
    }

    /// <summary>The largest file in megabytes, as people count them.</summary>
    private static string Most => (FileIntake.Largest / (1024 * 1024)).ToString(CultureInfo.InvariantCulture);
}
