namespace SimGraph.Hosting.Contracts;

/// <summary>Receives the hosts, the requests and the stubbed HTTP calls of the tests.</summary>
/// <param name="Handle">Receives each request in place of the application.</param>
/// <param name="AddRoute">Receives all routes of a host at its first request; null if they are not needed.</param>
/// <param name="AddHost">Receives each host, in the execution context of its start.</param>
/// <param name="BeginCall">Receives the host name of each stubbed call, and its bytes in HTTP/1.1; null for a later version.</param>
internal sealed record WebReports(
    Func<WebArrival, Task> Handle, Action<WebHandler>? AddRoute, Action<WebHostParts> AddHost, Func<string, byte[]?, StubCall> BeginCall);

/// <summary>An HTTP call whose handler a test has replaced. Its tasks throw <see cref="IOException"/> if the connection breaks.</summary>
/// <param name="Sent">Returns null when the handler may run, or the status that answers in its place.</param>
/// <param name="Answer">Receives the status and the body, and ends when they arrive at the caller.</param>
internal sealed record StubCall(Task<int?> Sent, Func<int, string, Task> Answer);
