namespace SimGraph.Hosting.Contracts;

/// <summary>A host of ASP.NET Core whose pipeline is being built.</summary>
/// <param name="Services">Its <c>IServiceProvider</c>.</param>
/// <param name="Send">Executes a request on it.</param>
/// <param name="Stop">Receives whether an entry point awaits the shutdown. If one does, the call only begins the stop.</param>
/// <param name="Workers">Lists its background services.</param>
/// <param name="Clocks">Reads the services that tell the time.</param>
/// <param name="SaveSessions">Returns an action that restores the sessions in its memory; null if it has none.</param>
/// <param name="Stopping">Is cancelled when it begins to stop.</param>
internal sealed record WebHostParts(
    object Services, WebSender Send, Func<bool, Task> Stop, Func<WorkerStatus[]> Workers, Func<ClockServiceTime[]> Clocks,
    Func<Action?> SaveSessions, CancellationToken Stopping);

/// <summary>A background service of a host.</summary>
internal sealed record WorkerStatus(Type Class, bool HasEnded);

/// <summary>The name of a service that tells the time, and the time that it has told.</summary>
internal sealed record ClockServiceTime(string Name, string Time);
