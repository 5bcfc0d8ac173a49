using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Systems.Sweeps;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>Collects the output, the history and the calls of a run. If it is executed again, only the last execution counts.</summary>
internal sealed class ObservedRun(ScenarioRequest request, HostedPlan plan, Action<string>? print, StandInEvidence standIns)
{
    private readonly LastLines _printed = new(plan);
    private readonly List<uint> _answers = [];
    private RunHistory? _events;
    private ServiceCalls? _calls;

    /// <summary>Whether it is a variant of a failure, whose choices each execution must get again.</summary>
    public bool IsVariant { get; init; }

    public RunResult RunIn(RunProcess process, HostedRequest run, Func<ContainerRequest, PreparedContainer>? start)
    {
        _printed.Clear();
        ScenarioRequest caller =
            IsVariant && run.AsksForChoices ? request with { Choices = new RememberedChoices(request.Choices!, _answers) } : request;
        _events = new RunHistory(plan.EffectiveHistoryModel(), Keep);
        caller = caller.TraceListener is null ? caller : caller with { TraceListener = caller.TraceListener + _events.Observe };
        _calls = plan.ListsCalls ? new ServiceCalls() : null;
        caller = _calls is null ? caller : caller with { TraceListener = caller.TraceListener + _calls.Observe };
        return _events.Judge(process.Run(run, caller, _events.Add, start));
    }

    /// <summary>Adds the observations to the result. The calls are null unless the plan lists them.</summary>
    public (RunResult Result, IReadOnlyList<ServiceCall>? Calls) Complete(RunResult result, IReadOnlyList<IProtocol> protocols)
    {
        if (result.Violation is { } violation)
        {
            violation = violation.With(SectionKind.Output, print is null ? _printed.Lines : []);
            result = result with { Violation = violation with { Detail = FailureDetail.Of(violation, plan) } };
        }

        foreach (string line in _events?.Lines ?? [])
        {
            request.HistoryListener?.Invoke(line);
        }

        IReadOnlyList<ServiceCall>? calls = _calls?.ToList(result.Calls, plan, protocols);
        return (RunGaps.Add(result, _calls?.Gaps ?? []), calls);
    }

    private void Keep(string line)
    {
        (request.Variation is null ? print : null)?.Invoke(line);
        _printed.Add(line);
        standIns.Observe(line);
    }
}
