// Frameworks report a failure as text, but only the exception itself shows whether a fault can have caused it.

using SimGraph.Hosting.Guest.Verdicts;
using SimGraph.Hosting.Model.Suites;

namespace SimGraph.Hosting.Guest.Suites.Observations;

/// <summary>Recognizes a test that fails only because the error of an injected fault has reached it.</summary>
internal sealed class InjectedErrors
{
    private const int ExceptionsMax = 1000;

    // Synchronous calls throw without an await, and a web server passes its error on as a status.
    private static readonly string[] Symptoms =
    [
        "System.Net.Sockets.SocketException", "System.IO.EndOfStreamException", "System.Net.Http.HttpRequestException",
        "System.TimeoutException", "RedisConnectionException", "RedisTimeoutException",
        "InternalServerError", "BadGateway", "ServiceUnavailable", "GatewayTimeout",
    ];

    private readonly Queue<Exception> _latest = [];

    /// <summary>Receives an exception that an await throws after a fault.</summary>
    public void OnRethrow(Exception exception)
    {
        _latest.Enqueue(exception);
        if (_latest.Count > ExceptionsMax)
        {
            _latest.Dequeue();
        }
    }

    /// <summary>Judges a run that had a fault. An assertion that quotes the error is excused too.</summary>
    public TestRunResult Judge(TestRunResult result)
    {
        if (result.Verdict is not (TestVerdict.Failed or TestVerdict.UnobservedException))
        {
            return result;
        }

        // The frames contain the name of the test, which may be that of a status.
        string message = result.Message.Split("\n   at ")[0];
        bool quotesError = _latest.Where(EscapedException.Fits).Select(static error => error.Message.Split('\n')[0].Trim()).Concat(Symptoms)
            .Any(text => text.Length > 0 && message.Contains(text, StringComparison.Ordinal));
        return quotesError && !message.Contains(nameof(NullReferenceException), StringComparison.Ordinal)
            ? result with { Verdict = TestVerdict.Excused } : result;
    }
}
