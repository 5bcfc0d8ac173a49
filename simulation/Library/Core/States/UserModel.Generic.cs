// Turns the search of a user's code into a verdict that can be trusted. A violation counts only after its script has replayed on new
// states. Neither a violation nor a pass counts if the code has changed data outside the state, or a stored state: the search moves between
// executions, so such a change carries facts from one into another.

using System.Diagnostics;
using System.Runtime.CompilerServices;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.States;

/// <param name="model">The user's object.</param>
/// <param name="createSpace">Makes the space for one search or replay.</param>
internal sealed class UserModel<TState, TStep>(object model, Func<ModelGuard, IUserSpace<TState, TStep>> createSpace) : UserModel
{
    private const int AlternativesMax = 12;

    private static ModelVerdict Stuck => new(
        ViolationClass.Harness, "inconclusive: the time is up or the search was interrupted, and the code does not return from a step.");

    public override ModelVerdict Search(StateSearchOptions options, CancellationToken cancellation)
    {
        StrongBox<Func<string[]>> currentSteps = new(static () => []);
        return UserThread.Run(() => Search(options, currentSteps, cancellation), cancellation)
            ?? Stuck with { Story = currentSteps.Value!() };
    }

    public override ModelVerdict Replay(StateScript script, CancellationToken cancellation) =>
        UserThread.Run(() => Take(script.Steps, script.MustContinue, new ModelSurroundings(model)), cancellation) ?? Stuck;

    private ModelVerdict Search(StateSearchOptions options, StrongBox<Func<string[]>> currentSteps, CancellationToken cancellation)
    {
        var surroundings = new ModelSurroundings(model);
        IUserSpace<TState, TStep> space;
        StateSearch<TState, TStep> search;
        StateSearchResult result;
        try
        {
            HiddenEffects.Refuse(surroundings.Code);
            do
            {
                using var guard = new ModelGuard(surroundings, isReplay: false);
                space = createSpace(guard);
                search = new StateSearch<TState, TStep>(space, options with { DepthMax = space.DepthMax });
                currentSteps.Value = () => [.. search.CurrentSteps().Select(space.LineOf)];
                result = search.Run(cancellation);
                result = result with { Failure = result.Failure ?? guard.FindLateFailure() };
                options = options with { TriesAllOrders = true };
            }
            while (result is { End: SearchEnd.OrderMatters, Failure: null });

            if (result.Failure is UsageException mistake)
            {
                throw new UsageException(mistake.Message, mistake);
            }

            if (result.Failure is ImpureStepException impure)
            {
                return Impure(impure) with { Story = currentSteps.Value() };
            }

            surroundings.Verify();
            if (result.End != SearchEnd.Memory)
            {
                space.VerifyStates();
            }
        }
        catch (ImpureStepException impure)
        {
            return Impure(impure);
        }

        if (result.Failure is not null || result.End == SearchEnd.Deadlock)
        {
            return Confirm(result, currentSteps.Value(), surroundings);
        }

        ModelVerdict verdict = SearchVerdict.Of(result, space.Coverage, surroundings);
        return result.End is SearchEnd.Complete or SearchEnd.PossibleDeadlock or SearchEnd.PossibleDeadlockAtBound
            && search.ShownEnd() is { } end ? WithEnd(verdict, result, space, end, surroundings) : verdict;
    }

    private ModelVerdict WithEnd(
        ModelVerdict verdict, StateSearchResult result, IUserSpace<TState, TStep> space, (TState State, IReadOnlyList<TStep> Steps) end,
        ModelSurroundings surroundings)
    {
        string count = ModelVerdict.Count(result.Ends, "state", "states");
        string judgement = space.DeclaresEnds ? "each a valid end" : "each a deadlock unless it is intended; IsValidEnd can say which are";
        return verdict with
        {
            Summary = $"{verdict.Summary}\n  {count} without a step, {judgement}. For example, after {StepCount(end.Steps.Count)}:",
            Story = result.End == SearchEnd.Complete
                ? [.. space.Describe(end.State).Select(static part => $"#   {part}")]
                : Take([.. end.Steps.Select(space.LineOf)], mustContinue: false, surroundings).Story,
        };
    }

    private ModelVerdict Take(IReadOnlyList<string> steps, bool mustContinue, ModelSurroundings surroundings)
    {
        using var guard = new ModelGuard(surroundings, isReplay: true);
        IUserSpace<TState, TStep> space = createSpace(guard);
        List<string> story = [];
        bool isChecking = false;
        try
        {
            TState state = space.Initial();
            string[] described = [];
            for (int taken = 0; ; taken++)
            {
                string[] parts = [.. space.Describe(state)];
                story.AddRange(parts.Except(described).Select(static part => $"#   {part}"));
                described = parts;
                isChecking = true;
                space.Check(state);
                isChecking = false;
                _ = space.IsGoal(state);
                TStep[] possible = [.. space.Steps(state)];
                if (taken == steps.Count)
                {
                    return JudgeEnd(space, state, taken, mustContinue) with { Story = story };
                }

                int index = Array.FindIndex(possible, step => space.LineOf(step) == steps[taken]);
                if (index < 0)
                {
                    return Impossible(taken + 1, steps[taken], [.. possible.Select(space.LineOf)]) with { Story = story };
                }

                story.Add(steps[taken]);
                state = space.Next(state, possible[index]);
            }
        }
        catch (Exception failure) when (failure is not (UsageException or OutOfMemoryException))
        {
            return (failure is ImpureStepException impure ? Impure(impure) : Violated(failure, isChecking, story)) with { Story = story };
        }
    }

    private static string StepCount(int steps) => ModelVerdict.Count(steps, "step", "steps");

    private static ModelVerdict JudgeEnd(IUserSpace<TState, TStep> space, TState state, int steps, bool mustContinue)
    {
        string deadlock = $"deadlock after {StepCount(steps)}: no step is possible";
        if (space.DeclaresEnds && !space.HasStep(state) && !space.IsValidEnd(state))
        {
            return new(ViolationClass.Liveness, $"{deadlock}, and IsValidEnd does not hold.");
        }

        const string Reason = "This execution stops before it reaches a goal, while those that reach one can go on for ever.";
        return mustContinue && !space.DeclaresEnds && !space.HasStep(state)
            ? new(ViolationClass.Liveness, $"{deadlock}.\n  {Reason}\n  An intended end needs IsValidEnd; add it if this is one.")
            {
                MustContinue = true,
            }
            : new(null, $"no violation in the script's {StepCount(steps)}.");
    }

    private static ModelVerdict Impure(ImpureStepException failure) =>
        new(ViolationClass.Nondeterminism, $"no verdict, because {failure.Message}");

    private static ModelVerdict Impossible(int number, string step, string[] possible) => new(
        ViolationClass.Harness,
        $"inconclusive, because step {number} of the script is not possible: {step}\n  If the code has changed, search again."
            + string.Concat(possible.Take(AlternativesMax).Select(static other => $"\n  possible: {other}"))
            + (possible.Length > AlternativesMax ? $"\n  and {possible.Length - AlternativesMax} more" : string.Empty));

    private static string? PlaceOf(Exception failure)
    {
        string[] own = [$"{typeof(Invariant).FullName}.", $"{typeof(UserModel).Namespace}."];
        CodeFrame? culprit = CodeFrame.CulpritOf(ExceptionText.FramesIn(failure.StackTrace)
            .Where(frame => !Array.Exists(own, prefix => frame.Method.StartsWith(prefix, StringComparison.Ordinal))));
        return culprit?.Source ?? culprit?.Method;
    }

    private ModelVerdict Violated(Exception failure, bool isChecking, List<string> story)
    {
        bool isAssertion = failure is InvariantViolationException;
        string message = (isAssertion ? failure.Message : $"{failure.GetType().Name}: {failure.Message}").ReplaceLineEndings("\n  ");
        string place = ((isChecking ? LineOfModel(failure) : null) ?? PlaceOf(failure)) is { } known ? $"\n  at {known}" : string.Empty;
        string steps = StepCount(story.Count(static line => !line.StartsWith('#')));
        return isAssertion || isChecking
            ? new ModelVerdict(ViolationClass.Safety, $"violation after {steps}: {message}{place}")
            : new ModelVerdict(ViolationClass.Unhandled, $"exception after {steps}: {message}{place}");
    }

    /// <summary>The innermost frames of a failed assertion belong to its library.</summary>
    private string? LineOfModel(Exception failure) => new StackTrace(failure, fNeedFileInfo: true).GetFrames()
        .Where(frame => frame.GetMethod()?.Module.Assembly == model.GetType().Assembly && frame.GetFileName() is not null)
        .Select(static frame => FormattableString.Invariant($"{frame.GetFileName()}:line {frame.GetFileLineNumber()}")).FirstOrDefault();

    private ModelVerdict Confirm(StateSearchResult result, string[] steps, ModelSurroundings surroundings) =>
        Take(steps, mustContinue: result.Failure is null, surroundings) switch
        {
            // The count is complete only here: with IsValidEnd, the search stops at the first deadlock.
            { MustContinue: true } stop => stop with
            {
                Summary = $"{stop.Summary}\n  {ModelVerdict.Count(result.Ends, "state", "states")} without a step. For example:",
            },
            { Class: not (null or ViolationClass.Harness) } confirmed => confirmed,
            _ => Impure(new ImpureStepException(
                $"these steps have failed in the search, but not when they were repeated: {result.Failure?.Message ?? "a deadlock"}\n  "
                    + "The code must not use a clock, random numbers, or data outside the state, "
                    + "and different steps must not have the same text.")) with { Story = steps },
        };
}
