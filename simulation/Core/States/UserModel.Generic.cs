// Turns the search of a user's code into a verdict that can be trusted. A violation counts only after its script has replayed on new
// states. Neither a violation nor a pass counts if the code has changed the model's own fields or a stored state: the search moves between
// executions, so such a change carries facts from one into another.

using System.Diagnostics;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.States;

/// <param name="model">The user's object.</param>
/// <param name="createSpace">Its argument says whether the space serves a replay.</param>
internal sealed class UserModel<TState, TStep>(object model, Func<bool, IUserSpace<TState, TStep>> createSpace) : UserModel
{
    private const int AlternativesMax = 12;

    private static ModelVerdict Stuck => new(
        ViolationClass.Harness, "inconclusive: the time is up or the search was interrupted, and the code does not return from a step.");

    public override ModelVerdict Search(StateSearchOptions options, CancellationToken cancellation)
    {
        IUserSpace<TState, TStep> space = createSpace(false);
        var fields = new FieldSnapshot(model);
        var search = new StateSearch<TState, TStep>(space, options with { DepthMax = space.DepthMax });
        if (UserThread.Run(() => search.Run(cancellation), cancellation) is not { } result)
        {
            return Stuck with { Story = [.. search.CurrentSteps().Select(space.LineOf)] };
        }

        string[] steps = result.Failure is null ? [] : [.. search.CurrentSteps().Select(space.LineOf)];
        try
        {
            if (result.Failure is UsageException mistake)
            {
                throw new UsageException(mistake.Message, mistake);
            }

            fields.Verify();
            if (result is { Failure: not ImpureStepException, End: not SearchEnd.Memory })
            {
                space.VerifyStates();
            }

            return result.Failure switch
            {
                null => Judge(result, space),
                ImpureStepException impure => Impure(impure) with { Story = steps },
                var failure => Confirm(failure, steps),
            };
        }
        catch (ImpureStepException impure)
        {
            return Impure(impure);
        }
    }

    public override ModelVerdict Replay(IReadOnlyList<string> steps, CancellationToken cancellation) =>
        UserThread.Run(() => Take(steps), cancellation) ?? Stuck;

    private ModelVerdict Take(IReadOnlyList<string> steps)
    {
        IUserSpace<TState, TStep> space = createSpace(true);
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
                    return new ModelVerdict(null, $"no violation in the script's {StepCount(taken)}.") { Story = story };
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

    private static ModelVerdict Judge(StateSearchResult result, IUserSpace<TState, TStep> space)
    {
        string size = $"{ModelVerdict.Count(result.States, "state", "states")}, depth {result.Depth}";
        string? obstacle = result switch
        {
            { End: SearchEnd.Cancelled } => "the time is up or the search was interrupted, and states are left",
            { End: SearchEnd.States } => "the limit of states is reached; raise --limit, or lower the bounds",
            { End: SearchEnd.Memory } => "memory is running out; lower the bounds",
            { End: SearchEnd.Depth } => "the executions seem to be endless; bound each counter and each exchange of messages",
            { States: 1 } => "nothing happens, because no step changes the first state",
            { HasReachedGoal: false } => "IsGoal holds in no state, so the invariants may hold only because nothing is achieved",
            _ => null,
        };
        return obstacle is null
            ? new ModelVerdict(null, string.Join("\n  ", [$"no violation in all {size}.", .. space.Coverage]))
            : new ModelVerdict(ViolationClass.Harness, $"inconclusive after {size}: {obstacle}.");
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

    private ModelVerdict Confirm(Exception failure, string[] steps) =>
        Take(steps) is { Class: not (null or ViolationClass.Harness) } confirmed
            ? confirmed
            : Impure(new ImpureStepException(
                $"these steps have failed in the search, but not when they were repeated: {failure.Message}\n  "
                    + "The code must not use a clock, random numbers, or data outside the state, "
                    + "and different steps must not have the same text.")) with { Story = steps };
}
