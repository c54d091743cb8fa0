using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Pages;

/// <summary>The texts of the fixed pages until the network has written its own, in Markdown.</summary>
internal static class FixedPageWords
{
    extension(SiteWords words)
    {
        public string PrivacyText => words[
            """
            Dette nettstedet setter ingen informasjonskapsler for besøkende, sporer ingen og henter ingenting fra andre nettsteder.

            ## Når du melder deg på noe

            Vi lagrer navnet ditt, e-postadressen eller telefonnummeret, hvilket språk du brukte, og det du selv skriver til oss. De som arrangerer, ser det, og de som drifter nettstedet, har tilgang. De som tar imot i døra, ser bare navnet. Blir et annet senter med og arrangerer senere, ser det bare navnet ditt, og først den dagen aktiviteten er. Har andre meldt deg på, ser de det de selv sendte inn, og om du har plass og møtte. Alle som får lenken din, kan åpne siden din. Det slettes etterpå, vanligvis etter 90 dager.

            Har noen meldt deg på fra sin egen liste? Blir du slettet tidligere, beholder vi et kodet avtrykk av navnet ditt og nummeret du har i lista (en hash med hemmelig nøkkel). Det kan ikke leses, men hindrer at lista melder deg på igjen. Vi sletter avtrykket sammen med de andre påmeldingene.

            At du kommer til et senter, kan si noe om helsen din. Vi lagrer det bare fordi du selv har meldt deg på, og så lenge du vil. Du kan melde deg av eller be oss slette det når som helst. I loven heter det samtykke (personvernforordningen artikkel 6 nr. 1 a og artikkel 9 nr. 2 a).

            ## Rapporter fra aktiviteter

            Arrangørene kan publisere en rapport med referat og gruppearbeid. Den kan alle lese. Der skal det stå hvor mange som kom, men ikke hvem. Står navnet ditt der, kan du be senteret om å slette det.

            ## Når du jobber på et senter

            Vi lagrer navnet ditt, e-postadressen og hva du gjør her. Senteret må vite hvem som har skrevet og bestemt hva (artikkel 6 nr. 1 f). Når du slutter, blir navnet og adressen slettet etter 30 dager.

            ## Hvem har ansvaret?

            Senteret eller organisasjonen som arrangerer, har ansvaret for det som står om deg. Er det flere som arrangerer, har de ansvaret sammen. [Her finner du alle sentrene](/kontakt).

            ## Hva kan du be om?

            Du kan få se alt et senter har om deg, og få det rettet eller slettet. [Ta kontakt med senteret](/kontakt). Det er gratis, og du får svar innen en måned.

            Er du ikke fornøyd med svaret? Du kan klage til [Datatilsynet](https://www.datatilsynet.no/).

            ## Sikkerhetskopier

            Det vi sletter, er borte fra nettstedet med en gang. Det kan bli liggende i en sikkerhetskopi til den også blir slettet. Må vi ta i bruk en slik kopi, sletter vi det på nytt.
            """,
            """
            Denne nettstaden set ingen informasjonskapslar for besøkande, sporar ingen og hentar ingenting frå andre nettstader.

            ## Når du melder deg på noko

            Vi lagrar namnet ditt, e-postadressa eller telefonnummeret, kva språk du brukte, og det du sjølv skriv til oss. Dei som arrangerer, ser det, og dei som driftar nettstaden, har tilgang. Dei som tek imot i døra, ser berre namnet. Blir eit anna senter med og arrangerer seinare, ser det berre namnet ditt, og først den dagen aktiviteten er. Har andre meldt deg på, ser dei det dei sjølve sende inn, og om du har plass og møtte. Alle som får lenka di, kan opne sida di. Det blir sletta etterpå, vanlegvis etter 90 dagar.

            Har nokon meldt deg på frå si eiga liste? Blir du sletta tidlegare, tek vi vare på eit koda avtrykk av namnet ditt og nummeret du har i lista (ein hash med hemmeleg nøkkel). Det kan ikkje lesast, men hindrar at lista melder deg på igjen. Vi slettar avtrykket saman med dei andre påmeldingane.

            At du kjem til eit senter, kan seie noko om helsa di. Vi lagrar det berre fordi du sjølv har meldt deg på, og så lenge du vil. Du kan melde deg av eller be oss slette det når som helst. I lova heiter det samtykke (personvernforordninga artikkel 6 nr. 1 a og artikkel 9 nr. 2 a).

            ## Rapportar frå aktivitetar

            Arrangørane kan publisere ein rapport med referat og gruppearbeid. Han kan alle lese. Der skal det stå kor mange som kom, men ikkje kven. Står namnet ditt der, kan du be senteret om å slette det.

            ## Når du jobbar på eit senter

            Vi lagrar namnet ditt, e-postadressa og kva du gjer her. Senteret må vite kven som har skrive og bestemt kva (artikkel 6 nr. 1 f). Når du sluttar, blir namnet og adressa sletta etter 30 dagar.

            ## Kven har ansvaret?

            Senteret eller organisasjonen som arrangerer, har ansvaret for det som står om deg. Er det fleire som arrangerer, har dei ansvaret saman. [Her finn du alle sentera](/nn/kontakt).

            ## Kva kan du be om?

            Du kan få sjå alt eit senter har om deg, og få det retta eller sletta. [Ta kontakt med senteret](/nn/kontakt). Det er gratis, og du får svar innan ein månad.

            Er du ikkje fornøgd med svaret? Du kan klage til [Datatilsynet](https://www.datatilsynet.no/).

            ## Tryggingskopiar

            Det vi slettar, er borte frå nettstaden med ein gong. Det kan bli liggjande i ein tryggingskopi til han òg blir sletta. Må vi ta i bruk ein slik kopi, slettar vi det på nytt.
            """,
            """
            This site does not set cookies for visitors, track anyone or load anything from other websites.

            ## When you sign up for something

            We store your name, your e-mail address or phone number, the language you signed up in, and anything you write to us. The organisers can see these details, and so can the site’s operator. Volunteers at the door can only see your name. If another centre joins as an organiser later, it will only see your name, and only from the day of the activity. If someone else signed you up, they can see the details they gave us, whether you have a place and whether you attended. Anyone with your link can open your sign-up. We erase your details after the activity, usually 90 days later.

            If someone signed you up from their own list and we erase your details sooner, we keep a coded fingerprint (a keyed hash) of your name and your number on that list until then. It cannot be read. It stops the same list from signing you up again.

            Visiting a centre may reveal something about your health. We only store this information because you signed up, and only for as long as you want us to. You can cancel or ask us to erase it at any time. Our legal basis is your consent (GDPR Article 6(1)(a) and Article 9(2)(a)).

            ## Activity reports

            The organisers may publish a report with the minutes and group work, which anyone can read. It should say how many people came, but not who they were. If it names you, you can ask the centre to erase your name.

            ## If you work at a centre

            We store your name, your e-mail address and a record of what you do on this site. The centre needs to know who wrote what and who made each decision (Article 6(1)(f)). We erase your name and e-mail address 30 days after you leave.

            ## Who is responsible?

            The centre or organisation that runs an activity is responsible for your personal data. If there are several organisers, they are jointly responsible. [See all centres](/en/kontakt).

            ## Your rights

            You can ask to see everything a centre holds about you, and to have it corrected or erased. [Contact the centre](/en/kontakt). It is free, and you will get a reply within a month.

            If you are not happy with the reply, you can complain to the [Norwegian Data Protection Authority](https://www.datatilsynet.no/).

            ## Backups

            Anything we erase is removed from the site straight away, but it may remain in a backup until that backup is deleted. If we ever have to restore from a backup, we erase it again.
            """];

        public string About => words["Om oss", "Om oss", "About us"];
        public string Contact => words["Kontakt", "Kontakt", "Contact"];
        public string NoContactDetailsYet => words[
            "Disse sentrene har ikke lagt inn kontaktopplysninger ennå:",
            "Desse sentera har ikkje lagt inn kontaktopplysningar enno:",
            "These centres have not added their contact details yet:"];
        public string Privacy => words["Personvern", "Personvern", "Privacy"];
        public string Accessibility => words["Tilgjengelighet", "Tilgjenge", "Accessibility"];

        public string AboutText => words[
            """
            Vi er sentre som drives av folk med egen erfaring. Hos oss kan du delta i aktiviteter, møte andre og bruke det du kan. Du trenger ingen henvisning.

            Recovery er å skape seg et liv som er godt for deg, med eller uten plager. Fem ting hjelper mange: å høre til, å vite hvem du er, å ha håp, å bestemme selv og å gjøre noe som gir mening.

            De regionale sentrene samarbeider også med kommuner, helseforetak og utdanninger om bedre tjenester, og svarer sammen når myndighetene har saker på høring.
            """,
            """
            Vi er senter som blir drivne av folk med eigen erfaring. Hos oss kan du delta i aktivitetar, møte andre og bruke det du kan. Du treng inga tilvising.

            Recovery er å skape seg eit liv som er godt for deg, med eller utan plager. Fem ting hjelper mange: å høyre til, å vite kven du er, å ha håp, å bestemme sjølv og å gjere noko som gir meining.

            Dei regionale sentera samarbeider òg med kommunar, helseføretak og utdanningsinstitusjonar om betre tenester, og svarer saman når styresmaktene har saker på høyring.
            """,
            """
            Our centres are run by people with lived experience. You can join activities, meet people and put your own experience to good use. You do not need a referral.

            Recovery means building a life that works for you, with or without difficulties. Many people find that five things help: belonging, knowing who you are, having hope, making your own decisions and doing something meaningful.

            The regional centres also work with municipalities, health trusts and colleges to improve services, and respond to public consultations together.
            """];

        public string ContactText => words[
            "Ta kontakt med senteret nærmest deg. Det er gratis, og du trenger ingen henvisning.",
            "Ta kontakt med senteret nærast deg. Det er gratis, og du treng inga tilvising.",
            "Get in touch with your nearest centre. It is free, and you do not need a referral."];

        public string AccessibilityText => words[
            """
            Nettstedet skal kunne brukes av alle: med tastatur, med skjermleser, med stor skrift og på små skjermer. Saker som finnes i lettlest versjon, har en egen knapp.

            Målet er standarden WCAG 2.2 på nivå AA. Programvaren har automatiske tester. De sjekker de fleste typer sider med verktøyet axe og på en skjerm så smal som en liten telefon, og forsiden med dobbelt så stor skrift. De sjekker ikke det sentrene skriver, eller om alt virker med tastatur.

            ## Dette mangler

            - Ingen som bruker skjermleser til daglig, har testet nettstedet for oss ennå.
            - Bare én side er på samisk.
            - Filer som sentrene legger ut, kan være vanskelige å lese med skjermleser.

            ## Si fra

            Er det noe som ikke virker for deg? [Si fra til et av sentrene](/kontakt), så retter vi det. Hjelper ikke det, kan du klage til [Diskrimineringsnemnda](https://www.diskrimineringsnemnda.no/).
            """,
            """
            Nettstaden skal kunne brukast av alle: med tastatur, med skjermlesar, med stor skrift og på små skjermar. Saker som finst i lettlesen versjon, har ein eigen knapp.

            Målet er standarden WCAG 2.2 på nivå AA. Programvara har automatiske testar. Dei sjekkar dei fleste typar sider med verktøyet axe og på ein skjerm så smal som ein liten telefon, og framsida med dobbelt så stor skrift. Dei sjekkar ikkje det sentera skriv, eller om alt verkar med tastatur.

            ## Dette manglar

            - Ingen som bruker skjermlesar til dagleg, har testa nettstaden for oss enno.
            - Berre éi side er på samisk.
            - Filer som sentera legg ut, kan vere vanskelege å lese med skjermlesar.

            ## Sei frå

            Er det noko som ikkje verkar for deg? [Sei frå til eit av sentera](/nn/kontakt), så rettar vi det. Hjelper ikkje det, kan du klage til [Diskrimineringsnemnda](https://www.diskrimineringsnemnda.no/).
            """,
            """
            We want everyone to be able to use this site, including with a keyboard, a screen reader, large text or a small screen. If a news item is available in easy-read Norwegian, you will see a button for that version.

            We aim to meet WCAG 2.2 level AA. Automated tests check most types of page with axe and at the width of a small phone, and check the front page with text at 200%. They do not check what the centres write, or whether everything works with a keyboard.

            ## Known limitations

            - The site has not yet been tested by anyone who uses a screen reader every day.
            - Only one page is available in Sámi.
            - Much of what the centres write is only available in Norwegian.
            - Files published by the centres may be hard to read with a screen reader.

            ## Report a problem

            If something is not working for you, [tell one of the centres](/en/kontakt) and we will put it right. If that does not help, you can complain to the [Anti-Discrimination Tribunal](https://www.diskrimineringsnemnda.no/).
            """];
    }
}
