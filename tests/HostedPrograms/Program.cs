using SimGraph.HostedPrograms;

return args[0] switch
{
    "exit" => Number(1),
    "throw" => throw new InvalidOperationException("thrown on purpose"),
    "unsupported" => Unsupported.AskForFreeSpace(),
    "native" => Unsupported.CallLibrary(),
    "print" => Printing.WriteInParts(),
    "requests" => await Requests.SendAsync(args[1], Number(2)),
    "statics" => await Statics.CountAsync(),
    "interned" => Statics.Intern(),
    "loopback" => await Loopback.SendAsync(),
    "past-end" => Loopback.ReadPastEnd(),
    "list" => Files.List(args[1]),
    "watch" => Watching.Run(args[1]),
    "map" => Mapping.Run(args[1]),
    "map-starts" => Mapping.CountStarts(args[1]),
    "udp" => await Datagrams.UseLoopbackAsync(),
    "udp-print" => await Datagrams.PrintNumbersAsync(),
    "udp-send" => Datagrams.SendNumbers(args[1]),
    "unix" => await LocalSockets.RunAsync(args[1]),
    "seconds" => Clocks.MeasureSeconds(),
    "sleep" => Clocks.MeasureSleep(),
    "files" => Files.WriteAndRead(args[1]),
    "threads" => Threads.Count(),
    "race" => Threads.Race(isLocked: args is [_, "locked"]),
    "deadlock" => Threads.Deadlock(),
    "disposed-event" => Threads.DisposeDuringWait(),
    "clock" => await Clocks.WaitAsync(),
    "package" => Packages.Locate(),
    "echo" => await Echo.ServeAsync(),
    "leak" => await Leaks.ServeAsync(args[1]),
    "caller" => await Echo.CallAsync(args[1]),
    _ => throw new ArgumentException($"there is no program '{args[0]}'"),
};

int Number(int index) => int.Parse(args[index], System.Globalization.CultureInfo.InvariantCulture);
