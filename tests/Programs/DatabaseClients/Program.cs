using SimGraph.DatabaseClients;

await (args[0] switch
{
    "sqlite-checks" => Task.Run(() => SqliteChecks.PrintAll(args[1])),
    "sqlite-ledger" => SqliteLedger.ServeAsync(args[1], args[2]),
    "sqlite-audit" => SqliteLedger.AuditAsync(args[1], int.Parse(args[2], System.Globalization.CultureInfo.InvariantCulture)),
    "failover" => Task.WhenAll(args.Skip(1).Select(FailoverLedger.RunAsync)),
    "server-ledger" => SimGraph.DatabaseClients.Ledgers.LedgerWorkload.RunAsync(args[1..]),
    _ => throw new ArgumentException($"there is no program '{args[0]}'"),
});
