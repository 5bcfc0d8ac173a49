using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Keeps a test's <c>HttpClient</c> from giving up while its request is screened, which takes minutes of virtual time.</summary>
internal sealed class ClientTimeout
{
    private ITimer? _latest;

    public ClientTimeout(ObservedProcess process) => process.Observer.Called += (call, subject) =>
    {
        bool isOfTest = call == ThreadCall.ChangeTimer && !process.Requests.IsHolding && process.Calls.Owner.Value == 0;
        if (isOfTest && CoreLibrary.StateOfTimer(subject!) is CancellationTokenSource && Caller.Unsimulated(IsInHttpClient))
        {
            _latest = subject as ITimer;
        }
    };

    /// <summary>Stops the timeout of the request that has just arrived.</summary>
    public void Cancel() => _latest?.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

    private static bool IsInHttpClient() =>
        new StackTrace().GetFrames().Any(static frame => frame.GetMethod()?.DeclaringType?.FullName == "System.Net.Http.HttpClient");
}
