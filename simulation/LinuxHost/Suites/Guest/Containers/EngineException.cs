// The simulated engine cannot build an image, use the host's network, or mount a volume in two containers. Each refusal says so.

using System.Net;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>An error answer of the Engine API.</summary>
internal sealed class EngineException(HttpStatusCode status, string message) : Exception(message)
{
    public HttpStatusCode Status => status;

    /// <summary>Creates the answer to a request that a real engine would fulfil.</summary>
    /// <param name="reason">What the test does, and the remedy.</param>
    public static EngineException NotSimulated(string reason) => new(HttpStatusCode.NotImplemented, reason);

    public static EngineException NoSuch(string kind, string name) => new(HttpStatusCode.NotFound, $"No such {kind}: {name}");

    public static EngineException Conflict(string message) => new(HttpStatusCode.Conflict, message);

    public static EngineException BadRequest(string message) => new(HttpStatusCode.BadRequest, message);
}
