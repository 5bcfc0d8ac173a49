using SimGraph.HostedServices;

await (args[0] switch
{
    "web" => WebServer.RunAsync(args[1], args[2..]),
    "call" => Client.CallAsync(args[1..]),
    "download" => Client.DownloadAsync(),
    "traced" => TracedShop.RunAsync(),
    "leak" => Client.LeakAsync(),
    "leave" => Leftovers.LeaveAsync(),
    "write" => LateWriter.UseAsync(awaitsWork: args[1] == "awaited"),
    "outages" => Outages.RunAsync(),
    "answer-in-part" => Outages.AnswerInPartAsync(),
    "wait-for-rest" => Outages.CallHandlersAsync(Outages.WaitAgainForRestAsync),
    "worker" => Hosts.RunFailingWorkerAsync(),
    "slow-start" => Hosts.StartSlowlyAsync(),
    "failed-start" => Hosts.HideFailedStartAsync(),
    "listen" => Hosts.ListenBrieflyAsync(),
    "sleep" => Task.Delay(TimeSpan.FromSeconds(int.Parse(args[1], System.Globalization.CultureInfo.InvariantCulture))),
    "exit" => Task.Run(static () => Environment.Exit(3)),
    "hang" => Hangs.WaitForEverythingAsync(),
    "block" => Task.Run(Hangs.BlockOnTask),
    "compute" => Hangs.ComputeAsync(),
    "serve-markup" => Markup.ServeAsync(),
    "send-markup" => Markup.CallAsync(args[1]),
    _ => throw new ArgumentException($"there is no program '{args[0]}'"),
});
