// One build alone must earn the verdict "fixed": the clean runs of several builds never add up. Once earned for a commit, the verdict
// is part of the history of later commits, so that the failure is new if it comes back.
//
// A run counts towards that verdict only if its profile and method have shown the failure, and if its commit descends from one that
// failed and is the current commit or an ancestor of it. With --change, a failure that was first seen in a change stays new on every
// attempt, and for other commits such as an amended one, until a session without --change has seen it.
//
// A failure is identified by its signature, which is mainly the check that has failed. Messages, whole stacks and the faults that remain
// after shrinking vary between seeds, and would report one defect as new every night. The price is that two defects with the same signature
// count as one failure, and one exception in two different tasks counts as two.

using SimGraph.Soak.Nightly.Commits;

namespace SimGraph.Soak.Nightly.State;

/// <summary>Decides whether a failure is new, known or fixed.</summary>
/// <param name="current">The session that asks.</param>
/// <param name="runs">What all sessions have explored.</param>
/// <param name="ancestry">Of their commits.</param>
internal sealed class FailureVerdicts(SessionInfo current, ILookup<Subject, (SessionInfo Session, long Runs)> runs, Ancestry ancestry)
{
    /// <summary>Returns the answers of all sessions about a failure.</summary>
    public required Func<SoakFailure, IEnumerable<(SessionInfo Session, StoredAnswer Answer)>> AnswersOf { get; init; }

    /// <summary>Combines the occurrences of one failure, which are in the order of time.</summary>
    public SoakFailure Of(IEnumerable<(SessionInfo Session, SoakFailure Failure)> occurrences)
    {
        List<(SessionInfo Session, SoakFailure Failure)> sinceFixed = [];
        foreach ((SessionInfo Session, SoakFailure Failure) next in occurrences)
        {
            // The sessions of other builds can begin while that of a fleet continues. It still reports the runs in which it has failed.
            if (sinceFixed.Count > 0 && sinceFixed[^1].Session == current && next.Session != current)
            {
                break;
            }

            // A failure that comes back after it was fixed is a new one: otherwise a change that brings it back would pass.
            if (sinceFixed.Count > 0 && sinceFixed[^1].Session != next.Session
                && Count(sinceFixed, next.Session, next.Session.Started, static _ => true).IsFixed)
            {
                sinceFixed.Clear();
            }

            sinceFixed.Add(next);
        }

        SoakFailure failure = Count(sinceFixed, current, DateTimeOffset.MaxValue, session => SpeaksForCurrent(session, sinceFixed));
        return failure with { Status = StatusOf(sinceFixed.ConvertAll(static one => one.Session), failure.IsFixed) };
    }

    // Another build of the same commit proves nothing. Nor does one of a commit that has failed, whose repair may never be committed.
    private bool SpeaksForCurrent(SessionInfo session, List<(SessionInfo Session, SoakFailure Failure)> occurrences)
    {
        if (session.Build == current.Build)
        {
            return true;
        }

        bool commitHasFailed = occurrences.Exists(one => one.Session.Revision == session.Revision);
        bool currentHasFailed = occurrences.Exists(one => one.Session.Build == current.Build);
        return session.Revision != current.Revision && !commitHasFailed && !currentHasFailed;
    }

    private FailureStatus StatusOf(List<SessionInfo> sessions, bool isFixed)
    {
        if (!sessions.Contains(current))
        {
            return isFixed ? FailureStatus.Fixed : FailureStatus.Unseen;
        }

        // A change gets another commit when it is amended, rebased or extended, so no change can excuse a failure for another one.
        bool cameWithChange = sessions.TrueForAll(static session => session.IsChange)
            || (sessions[0].IsChange && sessions[0].Revision == current.Revision);
        return sessions[0] == current || (current.IsChange && cameWithChange) ? FailureStatus.New : FailureStatus.Known;
    }

    // Each profile and method has its own probability of showing a failure, so each is counted alone, and the best evidence decides.
    private SoakFailure Count(
        List<(SessionInfo Session, SoakFailure Failure)> occurrences, SessionInfo asking, DateTimeOffset before,
        Func<SessionInfo, bool> isEvidence)
    {
        (SessionInfo first, SessionInfo last) = (occurrences[0].Session, occurrences[^1].Session);
        string[] failed = [.. occurrences.Select(static one => one.Session.Revision).Distinct()];
        HashSet<string> failedBuilds = [.. occurrences.Select(static one => one.Session.Build)];

        // Older commits and other branches may never have had the defect.
        bool HadDefect(SessionInfo session) => Array.Exists(failed, one => ancestry.Contains(session.Revision, one));
        bool IsDuring(SessionInfo session) => session.Started >= first.Started && session.Started <= last.Started && HadDefect(session)
            && failedBuilds.Contains(session.Build);

        // A fix counts only if the commit in question has it, and if no later commit has failed.
        bool IsAfter(SessionInfo session) => session.Started > last.Started && session.Started < before && HadDefect(session)
            && isEvidence(session) && ancestry.Contains(asking.Revision, session.Revision)
            && !Array.Exists(failed, one => one != session.Revision && ancestry.Contains(one, session.Revision));

        StoredAnswer? answer = AnswersOf(occurrences[^1].Failure).Where(one => IsAfter(one.Session))
            .OrderBy(static one => one.Session.Started).LastOrDefault().Answer;
        return occurrences.Select(static one => one.Failure).Reverse().GroupBy(static failure => failure.Subject)
            .Select(group => occurrences[^1].Failure with
            {
                FirstRevision = first.Revision,
                FirstSeen = first.Started,
                Answer = answer,
                Counted = group.Key,
                FailedRuns = group.Sum(static failure => failure.FailedRuns),
                RunsUntilLast = runs[group.Key].Where(one => IsDuring(one.Session)).Sum(static one => one.Runs),
            })
            .SelectMany(failure => ForEachBuild(failure, runs[failure.Counted!].Where(one => IsAfter(one.Session)), asking.Build))
            .MaxBy(static failure => (double)failure.CleanRuns / failure.CleanRunsNeeded)!;
    }

    // The clean runs of another build are mentioned only if they have sufficed.
    private static IEnumerable<SoakFailure> ForEachBuild(
        SoakFailure failure, IEnumerable<(SessionInfo Session, long Runs)> clean, string own) => clean
        .GroupBy(static one => one.Session.Build)
        .Select(build => failure with
        {
            CleanRuns = build.Sum(static one => one.Runs),
            CleanCommit = build.Key == own ? null : build.MaxBy(static one => one.Session.Started).Session.Revision,
        })
        .Where(static counted => counted.CleanCommit is null || counted.CleanRuns >= counted.CleanRunsNeeded)
        .Append(failure);
}
