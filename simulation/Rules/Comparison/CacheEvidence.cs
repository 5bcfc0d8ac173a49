using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Comparison;

/// <summary>The answers of a trial with a cached query: before the write, after it, from empty caches, and later.</summary>
internal sealed class CacheEvidence
{
    private readonly Evidence _evidence;

    private CacheEvidence(Evidence evidence, RequestOutcome next, RequestOutcome fresh) =>
        (_evidence, Next, Fresh) = (evidence, next, fresh);

    /// <summary>An entry that is read for this long without being renewed counts as permanent.</summary>
    public static TimeSpan Permanence => TimeSpan.FromHours(25);

    /// <summary>
    /// The longest idle time that the entry has survived before it expired; zero if none. Each read may extend its lifetime.
    /// </summary>
    public TimeSpan SurvivedPause
    {
        get
        {
            RequestOutcome[] stale = [Next, .. _evidence.Trial.Later.TakeWhile(later => !Differ(Next, later))];
            return Renewed is not null && stale is [.., var earlier, var last]
                ? TimeSpan.FromTicks(last.ClockTicks - earlier.ClockTicks)
                : default;
        }
    }

    /// <summary>For how long steady reads have got the stale answer; null without such reads, or if the entry has expired.</summary>
    public TimeSpan? TimeInUse =>
        _evidence.Trial.ReadPeriod > TimeSpan.Zero && Renewed is null && _evidence.Trial.Later is [.., var last]
        ? TimeSpan.FromMinutes(last.MinutesSince(Next))
        : null;

    /// <summary>The answer after the write.</summary>
    public RequestOutcome Next { get; }

    /// <summary>The answer of a host with empty caches.</summary>
    public RequestOutcome Fresh { get; }

    /// <summary>The first later answer that differs from <see cref="Next"/> in any way; null if there is none.</summary>
    public RequestOutcome? Renewed => _evidence.Trial.Later.FirstOrDefault(later => Differ(Next, later));

    /// <summary>
    /// Whether the next answer keeps something of the old one that the fresh one lacks, or the reverse. Any other difference is not
    /// stale: a writer that updates the cache may store 12 where the database returns 12.0.
    /// </summary>
    public bool IsStale
    {
        get
        {
            RequestOutcome old = _evidence.Trial.First;
            Cell[] onlyInNext = OnlyIn(Next, Fresh);
            bool keepsOldValue = onlyInNext.Except(OnlyIn(Next, old)).Any();
            bool lacksNewValue = OnlyIn(Fresh, Next).Intersect(OnlyIn(Fresh, old))
                .ExceptBy(onlyInNext.Select(static cell => cell.Name), static cell => cell.Name).Any();
            bool isSteady = !_evidence.Trial.ControlsOf(ControlKind.OldCaches).Any(afterwards => Differ(Next, afterwards));
            return isSteady && (Next.Status != Fresh.Status || keepsOldValue || lacksNewValue);
        }
    }

    /// <summary>Returns null unless the trial has compared a cached answer with a fresh one.</summary>
    public static CacheEvidence? Of(Evidence evidence) =>
        evidence.Trial.Second is { } next && evidence.Trial.ControlsOf(ControlKind.NewCaches) is [var fresh]
            ? new CacheEvidence(evidence, next, fresh)
            : null;

    /// <summary>Returns the status of an answer, and what distinguishes it from another.</summary>
    public string Describe(RequestOutcome one, RequestOutcome other) =>
        $"{one.Status}{EffectText.Of(OnlyIn(one, other), OnlyIn(other, one))}";

    public bool Differ(RequestOutcome one, RequestOutcome other) =>
        one.Status != other.Status || OnlyIn(one, other).Concat(OnlyIn(other, one)).Any();

    /// <summary>Returns the members of one answer that the other lacks, except those that differ in each load.</summary>
    public Cell[] OnlyIn(RequestOutcome one, RequestOutcome other)
    {
        AnswerReader answers = _evidence.Expected.Answers;

        // The first new host has given the fresh answer, and a second one shows what varies in it.
        Cell[] generated =
            _evidence.Trial.ControlsOf(ControlKind.NewHost) is [_, var again] ? answers.Compare(again.Answer, Fresh.Answer) : [];
        return Array.FindAll(answers.Compare(one.Answer, other.Answer), cell => !Array.Exists(generated, known => known.Name == cell.Name));
    }
}
