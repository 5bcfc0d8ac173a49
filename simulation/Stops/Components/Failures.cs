namespace SimGraph.Simulation.Stops.Components;

/// <summary>Tells the exceptions that a fault can cause from mistakes in the code. An inner exception counts too.</summary>
internal static class Failures
{
    public static bool IsOfInputOrOutput(Exception? exception) =>
        exception is not null && (exception is IOException || IsOfInputOrOutput(exception.InnerException));

    /// <summary>Also accepts the ways in which code gives up waiting.</summary>
    public static bool IsOfEnvironment(Exception? exception) => exception is not null
        && (exception is IOException or TimeoutException or OperationCanceledException || IsOfEnvironment(exception.InnerException));
}
