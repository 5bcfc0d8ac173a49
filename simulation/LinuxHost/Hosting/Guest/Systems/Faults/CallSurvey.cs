using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Guest.Systems.Faults;

/// <summary>Lists the calls that the triggers of drawn faults would count. That does not change the run.</summary>
internal sealed class CallSurvey(SystemMachines machines, CallInjector injector)
{
    // The driver leaves out handshakes and heartbeats, so it needs more calls than it aims at.
    private const int CallsPerAimedCall = 5;

    private readonly List<ListedCall> _calls = [];
    private Action? _stop;

    public IReadOnlyList<ListedCall> Calls => _calls;

    public void Start() => _stop = machines.All[0].World.Trace.Triggers.Listen(CallEvent.Name, OnCall, machines.All);

    public void Stop() => _stop?.Invoke();

    private void OnCall()
    {
        if (injector.Sending is { Server: not null } call
            && CheckLimits.ListedCalls.Allows((_calls.Count / CallsPerAimedCall) + 1, NotedGaps.Add))
        {
            _calls.Add(Caller.Unsimulated(() => Describe(call)));
        }
    }

    private ListedCall Describe(RunningCall running)
    {
        ObservedCall call = running.Call;

        // A service would never see such a refused call, so only the workload would be tested.
        bool isOfWorkload = call.Protocol.Role == ServerRole.Service && machines.ServiceOf(running.Client).Name == machines.System.Workload;

        // The values of a statement select rows, but a path or a key may select an operation.
        string text = call.Protocol.IsSql ? call.Name : call.Text;
        return new ListedCall(running.Client.Name, running.Server!.Name, running.Connection, running.Client.World.Scheduler.Steps)
        {
            Text = running.IsDecoded ? text : null,
            Content = running.Content,
            Faults = isOfWorkload ? CallFault.OfRoundTrip(canBeRefused: false) : call.Faults,
        };
    }
}
