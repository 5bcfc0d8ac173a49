using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts.Experiments;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Requests;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Judging;

/// <summary>Gives a ruling its cause, by which findings are joined and accepted, and its title and explanation.</summary>
internal sealed class VerdictText(Evidence evidence, Ruling ruling)
{
    private Breach Breach => ruling.Breach;

    private RequestTrial Trial => evidence.Trial.Trial;

    private string Route => evidence.Expected.Plan.Route.ToString();

    private string? PartnerRoute => Trial.Partner is { } index ? evidence.Expected.Plan.Partners[index].Route.ToString() : null;

    private bool FailsTest => evidence.TestFailure is not null && Witness.IsOpenToTest(Breach, evidence);

    public RequestVerdict ToVerdict()
    {
        var outcome = new OutcomeText(evidence);
        string family = ruling.Rule.FamilyOf(evidence);
        string ownCause = $"{family} {Place()}";
        string cause = Breach.SharedCause ?? ownCause + WorkerSuffix();
        string? halfDoneState = FindHalfDoneState();
        BlamedColumns? columns = ruling.IsError ? BlamedColumns.Of(Breach, evidence) : null;
        return new RequestVerdict(ruling.Rule, ruling.IsError)
        {
            Name = family,
            Harm = Breach.Harm,
            Witness = ruling.Witness,
            IsOpenToTest = Witness.IsOpenToTest(Breach, evidence),
            FailsTest = FailsTest,
            Columns = columns?.Names ?? [],
            Doubts = [.. ruling.Doubts.Select(static doubt => doubt.Name)],
            IsMinor = ruling.IsMinor,
            Cause = cause,
            OtherCauses = Breach.OtherCause is { } other ? [other] : OtherCauses(ownCause),
            WiderCause = Breach.WiderCause,
            Site = Breach.SharedCause is null ? Breach.Site ?? SiteOfCalls() : null,
            HalfDoneState = halfDoneState,
            StaysHalfDone = halfDoneState is not null && !evidence.Fault!.RetryCompletes,
            NeedsTime = NeedsTime(),
            NeedsRetry = ruling.Pending == Experiment.Retry && !evidence.IsDirect,
            MayRise = MayRise(),
            ReadPeriod = CacheEvidence.Of(evidence)?.SurvivedPause ?? default,
            Title = Breach.Title ?? Title(),
            ExceptionFrames = Breach.Exception?.Frames ?? [],
            Values = Values(outcome, columns).Split('\n')[0],
            Explanation = string.Join('\n', Lines(outcome).OfType<string>()),
            Repair = Breach.Repair ?? columns?.Repair ?? ruling.Rule.RepairOf(evidence),
            Rows = Breach.Difference.IsEmpty ? null : outcome.CompareRows(ruling.Rule.ShowsRetry),
            IncompleteTables = evidence.Expected.CanCompare(evidence.Trial) ? evidence.Once.Without(evidence.Committed).Tables : [],
            Tables = Breach.Difference.Tables,
            AcceptableTable = Breach.AcceptableTable,
        };
    }

    private string Title()
    {
        (string subject, string? partner) = (Route, TrialText.PartnerOf(Trial, evidence.Expected.Plan));
        if (Breach.BlamesPartner && partner is not null && partner == PartnerRoute)
        {
            (subject, partner) = (partner, subject);
        }

        if (evidence.IsBackground)
        {
            subject = $"{Route}, with its background work,";
        }

        return $"{Breach.Subject ?? subject} {ruling.Rule.Predicate} if {TrialText.ConditionOf(Trial, evidence.FaultedCall, partner)}";
    }

    private string Values(OutcomeText outcome, BlamedColumns? columns)
    {
        string? refusal = Breach.Harm == Harm.Blockage ? outcome.DescribeRetry() : null;
        return Breach.Observation ?? refusal ?? outcome.Contrast(Breach.Difference, columns?.Names ?? [], ruling.Rule.ShowsRetry)
            ?? Breach.Exception?.Text ?? Lines(outcome).First()!;
    }

    private IEnumerable<string?> Lines(OutcomeText outcome)
    {
        yield return evidence.Trial.First.HasHostStopped
            ? "The host has stopped, so it serves no further request."
            : Breach.Observation ?? outcome.DescribeFirst();
        yield return ruling.Rule.ShowsRetry ? outcome.DescribeRetry() : null;

        // If only a count of attempts differs, the work is done.
        bool lacksWork = Breach.Harm is Harm.Loss or Harm.Interruption && !ruling.IsMinor;
        yield return lacksWork ? outcome.DescribeLaterWork(Breach.Difference) : null;
        yield return FailsTest ? $"Then the test fails: {evidence.TestFailure}" : null;
        yield return Breach.Exception?.Text;
        foreach (string sentence in ruling.Tried)
        {
            yield return sentence;
        }

        if (!ruling.IsError)
        {
            IEnumerable<string> conditions = ruling.Doubts.Select(doubt => $"{doubt.Condition(Breach, evidence)} (doubt {doubt.Name})");
            yield return $"This is sound if {string.Join(" and ", conditions)}.";
        }
    }

    private string Place()
    {
        // One worker serves many routes, and has several calls.
        if (evidence.IsBackground)
        {
            return evidence.FaultedCall?.Source?.File is { } file ? $"background work in {file}" : "background work";
        }

        return string.Join(" and ", new SortedSet<string>(StringComparer.Ordinal) { Route, PartnerRoute ?? Route });
    }

    // Several workers may share the file that makes their calls, such as a repository.
    private string? WorkerSuffix()
    {
        if (evidence is not { IsBackground: true, FaultedCall: { Worker: { } worker } call })
        {
            return null;
        }

        bool isFileOfWorker = worker.Contains(Path.GetFileNameWithoutExtension(call.Source?.File ?? worker), StringComparison.Ordinal);
        return isFileOfWorker ? null : $" of {worker}";
    }

    // A baseline may list a warning by its route or by its tables, whichever doubt applies now.
    private string[] OtherCauses(string ownCause)
    {
        if (!ruling.IsError && Breach.Difference.Tables is [_, ..] tables)
        {
            return [ownCause, Breach.CauseOf(tables)];
        }

        return Breach.SharedCause is null && WorkerSuffix() is not null ? [ownCause] : [];
    }

    // The routes of one shared method, such as that of a base class, make the same two calls.
    private string? SiteOfCalls()
    {
        if (evidence is not { IsBackground: false, Trial.Trial.Partner: null, FaultedCall: { OuterSource: not null } call })
        {
            return null;
        }

        ObservedCall? previous = evidence.Trial.First.Calls.TakeWhile(static one => one.Fault is null)
            .LastOrDefault(static one => one.Owner == CallOwners.Request);
        if (previous?.OuterSource is null || !TableNames.WritesTable(call))
        {
            return null;
        }

        return $"{ruling.Rule.Name} {call.Name} {call.SourceLines()} {previous.SourceLines()}";
    }

    private string? FindHalfDoneState()
    {
        if (evidence is not { IsBackground: false, Fault: { Regular.IsEmpty: false, Missing.IsEmpty: false } fault })
        {
            return null;
        }

        // A call that is sent twice has a repair of its own.
        bool isOnlyDuplicateCall = Breach.Harm != Harm.Loss && Breach.Difference.Rows.IsEmpty;
        if (isOnlyDuplicateCall || Breach.SharedCause is not null)
        {
            return null;
        }

        return string.Join('\n', fault.Missing.Parts.Select(static part => part.Place).Order(StringComparer.Ordinal).Prepend(Route));
    }

    private bool NeedsTime()
    {
        if (evidence.IsDirect)
        {
            return false;
        }

        // If the retry has worked at last, the finding is the time that it took.
        return Breach.Harm == Harm.Blockage ? evidence.LateSuccess is null : !Breach.Difference.IsEmpty;
    }

    private bool MayRise()
    {
        if (evidence.IsDirect || evidence.Trial.Later is not [])
        {
            return false;
        }

        // What a crash leaves behind is an error if the client is then refused permanently.
        bool isRefusedAfterCrash = evidence.Trial is { Trial.Kind.KillsHost: true, Second: { } retry } && !Statuses.IsSuccess(retry.Status);
        return isRefusedAfterCrash || ruling.Pending is not null;
    }
}
