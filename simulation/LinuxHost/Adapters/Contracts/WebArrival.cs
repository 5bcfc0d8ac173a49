namespace SimGraph.Hosting.Contracts;

/// <summary>A request that has reached the first middleware.</summary>
/// <param name="Message">Null for a stream, such as a WebSocket.</param>
/// <param name="Continue">Passes the request to the application, and reports its end.</param>
/// <param name="Send">Executes a copy on the same host.</param>
/// <param name="ClientLeft">Is cancelled when the client aborts the request.</param>
/// <param name="HostStopping">Is cancelled when the host begins to stop. It also identifies the host.</param>
internal sealed record WebArrival(
    WebMessage? Message, Func<Action<WebCompletion>, Task> Continue, WebSender Send,
    CancellationToken ClientLeft, CancellationToken HostStopping);

/// <summary>How the application has ended a request. The notes are those of <see cref="WebAnswer.Notes"/>.</summary>
internal sealed record WebCompletion(WebRoute Route, int Status, string[] Notes);
