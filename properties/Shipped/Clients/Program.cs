using System.Globalization;
using SimGraph.ShippedClients;

return args[0] switch
{
    "graph-clients" or "graph-routes" => await GraphClients.RunAsync(
        args[1], args[2].Split(','), args[3].Split(','), args[4], usesAllRoutes: args[0] == "graph-routes"),
    "graph-ready" => await GraphReadiness.ExpectAsync(isReady: true, args[1], args[2]),
    "graph-unready" => await GraphReadiness.ExpectAsync(isReady: false, args[1], args[2]),
    "graph-uncertain" => await CutLogs.ExpectUncertainAsync(args[1], args[2].Split(',')),
    "graph-accept-cut" => await CutLogs.WriteSettingsAsync(args[1], args[2]),
    "graph-http" => new GraphHttpChecks(args[1]).CheckAnswers(),
    "graph-flood" => new GraphHttpChecks(args[1]).FillLogQueue(),
    "graph-stall" => GraphHttpChecks.ExpectDisconnect(args[1], Number(2), args[3]),
    "graph-lease" => await LeaseReads.ExpectAsync(hasLease: true, args[1], args[2].Split(','), Number(3)),
    "graph-no-lease" => await LeaseReads.ExpectAsync(hasLease: false, args[1], args[2].Split(','), Number(3)),
    "graph-large" => await LargeCommands.SendAsync(args[1], Number(2), args[3]),
    _ => throw new ArgumentException($"there is no program '{args[0]}'"),
};

int Number(int index) => int.Parse(args[index], CultureInfo.InvariantCulture);
