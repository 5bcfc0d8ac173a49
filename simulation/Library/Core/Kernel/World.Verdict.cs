using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Kernel;

public sealed partial class World
{
    /// <summary>Begins the name of a counter that some run of a campaign must raise, or the campaign proves nothing.</summary>
    internal const string PremisePrefix = "premise: ";

    private readonly List<(Violation Violation, long Cause)> _found = [];
    private readonly List<(Violation Stamp, Func<IEnumerable<Violation>> Find, long Cause)> _leaks = [];
    private bool _hasEndedAtAccepted;

    internal RunFindings Findings => field ??= new RunFindings(Count);

    /// <summary>
    /// Accepts known findings, so that they do not fail the run. The run continues after a leak, a standing rule, or the exception of a
    /// task or a request. Any other accepted finding ends it.
    /// </summary>
    /// <param name="findings">Their names, as the message of the failing test shows them. A <c>*</c> stands for any text.</param>
    /// <exception cref="ArgumentException">A name is blank, or is only <c>*</c>.</exception>
    public void Accept(params IReadOnlyList<string> findings) => Findings.Accept(findings);

    /// <summary>Reports a violation and ends the run. Only the first violation is kept.</summary>
    public void Fail(ViolationClass violationClass, string name, string message) => Fail(new Violation(violationClass, name, message));

    internal void CountPremise(bool isMet, string otherwise) => Count(PremisePrefix + otherwise, isMet ? 1 : 0);

    /// <summary>Reports a violation at the current step and time.</summary>
    internal void Fail(Violation violation)
    {
        if (Violation is null && !_ended && !_hasEndedAtAccepted)
        {
            _hasEndedAtAccepted = Findings.Accepts(violation);
            if (!_hasEndedAtAccepted)
            {
                FindLeaks();
                _found.Add((Stamped(violation), Scheduler.CurrentCause));
                ReportWorst();
            }
        }

        Scheduler.Halt();
    }

    /// <summary>Notes the leaks of a machine at the current step and time, and lets the run continue.</summary>
    /// <param name="machine">The machine.</param>
    /// <param name="find">Is called when the run is over, because it may play the scenario again.</param>
    internal void FailAtEnd(Machine machine, Func<IEnumerable<Violation>> find)
    {
        if (Violation is null && !_ended)
        {
            Violation stamp = Stamped(new Violation(ViolationClass.Leak, string.Empty, string.Empty) { Machine = machine.Name });
            _leaks.Add((stamp, find, Scheduler.CurrentCause));
        }
    }

    internal void FailUnlessAccepted(Violation violation)
    {
        if (Findings.Accepts(violation))
        {
            return;
        }

        // One stop may find several lost exceptions.
        if (Violation is not null && !_ended && _found is [.., ({ Class: ViolationClass.Unhandled } first, _)]
            && (first.Step, first.At) == (Scheduler.Steps, Now))
        {
            _found.Add((Stamped(violation), Scheduler.CurrentCause));
        }

        Fail(violation);
    }

    private Violation Stamped(Violation violation)
    {
        violation = violation with { Step = Scheduler.Steps, At = Now, Sections = [.. violation.Sections.Select(WithLineFeeds)] };
        return violation.Class is ViolationClass.Liveness or ViolationClass.Leak ? WithWaits(violation)
            : violation.With(SectionKind.State, DescribeState?.Invoke() ?? []);
    }

    private void FindLeaks()
    {
        using Interception.PatchedRuntime.Scope real = Interception.PatchedRuntime.Use(null);
        foreach ((Violation stamp, Func<IEnumerable<Violation>> find, long cause) in _leaks)
        {
            _found.AddRange(find()
                .Where(leak => !_found.Exists(known => (known.Violation.Leak, known.Violation.Detail) == (leak.Leak, leak.Detail)))
                .Select(leak => leak with { Machine = stamp.Machine, Step = stamp.Step, At = stamp.At, Waits = stamp.Waits })
                .Select(leak => (leak with { Sections = [.. leak.Sections.Select(WithLineFeeds)] }, cause)).ToArray());
        }

        _leaks.Clear();
    }

    private void ReportWorst()
    {
        (Violation, Scheduler.CurrentCause) = _found.MinBy(static one => RunFindings.RankOf(one.Violation));
        string? text = Trace.IsRecording ? $"{Violation.Name}: {Violation.Without(SectionKind.Context, SectionKind.State).Message}" : null;
        Trace.Emit(TraceKind.Violation, null, (long)Violation.Class, 0, text);
    }

    private void ConcludeFindings(bool isComplete)
    {
        if (Violation is null && isComplete)
        {
            FindLeaks();
            if (_found.Count > 0)
            {
                ReportWorst();
            }
        }

        if (Findings.AcceptsAny)
        {
            CountPremise(!_hasEndedAtAccepted, "every run has ended at an accepted finding: this proves nothing");
        }
    }

    private Violation WithoutSecrets(Violation violation) => Trace.Secrets?.Values.Hide(violation) ?? violation;
}
