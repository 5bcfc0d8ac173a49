using System.Net.Sockets;
using System.Net.WebSockets;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>Tells the exceptions that a fault can cause from mistakes in the code. An inner exception counts too.</summary>
internal static class Failures
{
#pragma warning disable RS0030 // Only the type of the exception is used.
    public static bool IsOfInputOrOutput(Exception? exception) =>
        exception is IOException or HttpRequestException or SocketException or WebSocketException
        || (exception is not null && IsOfInputOrOutput(exception.InnerException));
#pragma warning restore RS0030

    /// <summary>Also accepts the ways in which code gives up, such as an exit code.</summary>
    public static bool IsOfEnvironment(Exception? exception) => exception is not null
        && (exception is TimeoutException or OperationCanceledException or ProcessExitException || IsOfInputOrOutput(exception)
            || IsOfEnvironment(exception.InnerException));
}
