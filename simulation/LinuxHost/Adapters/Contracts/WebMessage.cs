namespace SimGraph.Hosting.Contracts;

/// <summary>An HTTP request.</summary>
/// <param name="Method">Its method.</param>
/// <param name="Url">Its address; only the path and the query for <see cref="ApplicationControl.Send"/>.</param>
/// <param name="Headers">Each has the form "name:value".</param>
/// <param name="Body">Its body.</param>
internal sealed record WebMessage(string Method, string Url, string[] Headers, byte[] Body);

/// <summary>The response to a copy of a request.</summary>
/// <param name="Status">Its status.</param>
/// <param name="Location">Its header <c>Location</c>.</param>
/// <param name="Body">Its body.</param>
/// <param name="IsAnonymous">Whether the application has authentication, and has not recognized a user.</param>
/// <param name="Notes">What a page has shown or stored; see <c>PageNotes</c>.</param>
/// <param name="Relay">Gives this response to the client of the original request.</param>
internal sealed record WebAnswer(int Status, string? Location, byte[] Body, bool IsAnonymous, string[] Notes, Func<Task> Relay);

/// <summary>Executes a copy of a request, and calls <paramref name="enter"/> in the execution context of its handler.</summary>
internal delegate Task<WebAnswer> WebSender(WebMessage message, Action enter, CancellationToken cancellation);
