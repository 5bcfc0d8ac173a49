using System.ComponentModel;
using System.Globalization;

namespace SimGraph.Simulation.Kernel.Exceptions;

/// <summary>Recognizes the exceptions with which a call reports a fault.</summary>
internal static class FailedCalls
{
    /// <summary>Whether the exception or an inner one says that a call has failed, for whatever reason.</summary>
    public static bool AreIn(Exception exception) => Misuse.Flatten(exception).Any(static one =>
        one is TimeoutException or OperationCanceledException or HttpRequestException || ReportsTransport(one));

    public static bool ReportsTimeout(Exception exception) => exception is TimeoutException or OperationCanceledException
        || exception.Message.Contains("timeout", StringComparison.OrdinalIgnoreCase)
        || exception.Message.Contains("timed out", StringComparison.OrdinalIgnoreCase);

    // The clients of HTTP and gRPC have this property. The statuses of HTTP below 500 blame the request.
    public static bool ReportsServerError(Exception exception) =>
        RuntimeMembers.ReadProperty(exception, "StatusCode") is (Enum or int) and var status
        && Convert.ToInt64(status, CultureInfo.InvariantCulture) is < 100 or 408 or >= 500;

    // A hosted process has its own copies of the exceptions of sockets and WebSockets.
    public static bool ReportsTransport(Exception exception) => exception is IOException
        || (exception is Win32Exception && exception.GetType().Namespace?.StartsWith("System.Net", StringComparison.Ordinal) is true);
}
