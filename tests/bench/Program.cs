using System.Globalization;
using NetworkBackend.Bench;
using NetworkBackend.Bench.Loading;
using NetworkBackend.Bench.Sweeping;

// The measurements for deploy/bench.sh, except those with wrk and pgbench, and the program of deploy/load.sh. See
// docs/performance.md.
return args switch
{
    ["baseline", var port, var address] => await Baseline.Run(port, address),
    ["fill", var folder, var database, var updates] => await Fill.Run(folder, database, updates),
    ["upgrade-data", var folder, var database, var updates] => await UpgradeData.Fill(folder, database, updates),
    ["request-rebuild", var folder, var database] => await UpgradeData.RequestRebuild(folder, database),
    ["appends", var folder, var database, var seconds] => await Appends.Run(folder, database, seconds),
    ["costs", var address, var keyFile, var server, var database, var number] => await Costs.Run(
        address,
        keyFile,
        server,
        database,
        number
    ),
    ["deep", var address, var pages] => await Deep.Run(address, pages),
    ["distance", var port, var target, var milliseconds] => await Distance.Run(port, target, milliseconds),
    ["responses", var folder, var database] => await Responses.Run(folder, database),
    ["letter", var address, var keyFile, var pages, var sections, var suggestions, var comments] =>
        await ReviewedLetter.Prepare(address, keyFile, pages, sections, suggestions, comments),
    ["registrations", var folder, var database] => await Registrations.Run(folder, database),
    ["offerings", var folder, var database] => await Offerings.Run(folder, database),
    ["selections", var folder, var small, var large, var updates] => await SelectionCosts.Run(
        folder,
        small,
        large,
        updates
    ),
    ["mix", var address, var keyFile, var size, var years] => await ReaderMix.Prepare(address, keyFile, size, years),
    ["mix-partners"] => await ReaderMix.PrintSelections(),
    ["mix-writer"] => await ReaderMix.Write(),
    ["sweep-fill", var address, var folder, var firstRound, var rounds, var seed] => await SweepProgram.Fill(
        address,
        folder,
        firstRound,
        rounds,
        seed
    ),
    ["sweep", var folder, var turns, var results, .. var servers] => await SweepProgram.Measure(
        folder,
        turns,
        results,
        servers
    ),
    ["files", var folder, var database] => await FileCosts.Run(folder, database),
    ["sources", var folder, var database, var sources] => await Sources.Run(folder, database, sources),
    ["webhooks", var folder, var database, var webhooks] => await Webhooks.Run(folder, database, webhooks),
    ["search", var folder, var database, var items, var questions, var turns] => await Searches.Run(
        folder,
        database,
        items,
        questions,
        int.Parse(turns, CultureInfo.InvariantCulture)
    ),
    ["streams", var address, var keyFile, var server, var bareAddress, var bareServer, var readers] =>
        await Streams.Run(address, keyFile, server, bareAddress, bareServer, readers),
    ["bare-streams", var port] => await Streams.RunBareServer(port),
    ["long", var folder, var database, var entries, var turns] => await Long.Run(
        folder,
        database,
        entries,
        int.Parse(turns, CultureInfo.InvariantCulture)
    ),
    ["load", var address, var keyFile, var centres, var members, var updates, var seed] => await LoadProgram.Run(
        address,
        keyFile,
        centres,
        members,
        updates,
        seed
    ),
    _ => Usage(),
};

static int Usage()
{
    Console.Error.WriteLine(
        "Use one of: baseline PORT ADDRESS, fill FOLDER DATABASE UPDATES, upgrade-data FOLDER DATABASE UPDATES, request-rebuild FOLDER DATABASE, appends FOLDER DATABASE SECONDS, costs ADDRESS KEYFILE PROCESS DATABASE NUMBER, deep ADDRESS PAGES, distance PORT TARGET-PORT MILLISECONDS, responses FOLDER DATABASE, letter ADDRESS KEYFILE PAGES SECTIONS SUGGESTIONS COMMENTS, registrations FOLDER DATABASE, files FOLDER DATABASE, offerings FOLDER DATABASE, selections FOLDER SMALL-DATABASE LARGE-DATABASE UPDATES, mix ADDRESS KEYFILE SIZE YEARS, mix-partners, mix-writer, sweep-fill ADDRESS FOLDER FIRST-ROUND ROUNDS SEED, sweep FOLDER TURNS RESULTS SERVER…, sources FOLDER DATABASE SOURCES, webhooks FOLDER DATABASE WEBHOOKS, search FOLDER DATABASE ITEMS QUESTIONS TURNS, streams ADDRESS KEYFILE PROCESS BARE-ADDRESS BARE-PROCESS READERS, bare-streams PORT, long FOLDER DATABASE ENTRIES TURNS, load ADDRESS KEYFILE CENTRES MEMBERS UPDATES SEED"
    );
    return 1;
}
