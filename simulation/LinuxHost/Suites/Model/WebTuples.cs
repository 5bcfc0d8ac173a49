// The guest and the adapter in SimGraph.TestRunner both compile this file. Their load contexts share only the core library, so they
// exchange tuples and delegates.

// Relay gives the response of a copy to the client of the original request. For IsAnonymous, see RequestOutcome, and for Notes,
// PageNotes.
global using WebAnswer = (
    int Status, string? Location, byte[] Body, bool IsAnonymous, string[] Notes, System.Func<System.Threading.Tasks.Task> Relay);

// The HTTP method and the pattern of an endpoint.
global using WebRoute = (string Method, string Pattern);

// The same with the classes that serve it. Enumerating those uses reflection.
global using WebHandler = (string Method, string Pattern, System.Collections.Generic.IEnumerable<System.Type?> Classes);

// Each header has the form "name:value".
global using WebMessage = (string Method, string Url, string[] Headers, byte[] Body);

// A request that has reached the middleware. A stream has no message. Continue passes the request to the application, and reports its
// route, status and notes. Send executes a copy, and calls the action in the execution context of its handler.
global using WebArrival = (
    (string Method, string Url, string[] Headers, byte[] Body)? Message,
    System.Func<System.Action<(string Method, string Pattern), int, string[]>, System.Threading.Tasks.Task> Continue,
    System.Func<
        (string Method, string Url, string[] Headers, byte[] Body), System.Action, System.Threading.CancellationToken,
        System.Threading.Tasks.Task<
            (int Status, string? Location, byte[] Body, bool IsAnonymous, string[] Notes,
                System.Func<System.Threading.Tasks.Task> Relay)>> Send,
    System.Threading.CancellationToken ClientLeft,
    System.Threading.CancellationToken HostStopping);

// A host whose pipeline is being built. Stop receives whether an entry point awaits the shutdown, and then does the rest itself.
// Workers lists its background services, and Clocks reads the services that tell the time. SaveSessions returns an action that
// restores the sessions in its memory; null if it has none.
global using WebHostParts = (
    object Services,
    System.Threading.CancellationToken Stopping,
    System.Func<
        (string Method, string Url, string[] Headers, byte[] Body), System.Action, System.Threading.CancellationToken,
        System.Threading.Tasks.Task<
            (int Status, string? Location, byte[] Body, bool IsAnonymous, string[] Notes,
                System.Func<System.Threading.Tasks.Task> Relay)>> Send,
    System.Func<bool, System.Threading.Tasks.Task> Stop,
    System.Func<(System.Type Class, bool HasEnded)[]> Workers,
    System.Func<(string Name, string Time)[]> Clocks,
    System.Func<System.Action?> SaveSessions);

// An HTTP call whose handler a test has replaced. Sent returns null when the handler may run, or the status that answers in its place.
// Answer receives the status and the body, and ends when they arrive. Both fail with an IOException if the connection breaks.
global using StubCall = (System.Threading.Tasks.Task<int?> Sent, System.Func<int, string, System.Threading.Tasks.Task> Answer);
