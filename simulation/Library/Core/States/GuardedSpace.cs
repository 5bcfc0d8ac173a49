// A guarded call runs twice, and must give the same result and leave its state unchanged. That costs several times as much as the call, so
// a search guards its first calls and a sample of the others. A replay guards all, and so does a search of code that can read a clock. A
// change of a state never escapes the sample, because each state is hashed again after its last step.

using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.States;

/// <summary>A state of a <see cref="GuardedSpace{TState, TStep}"/>.</summary>
internal sealed class GuardedState<TState>(TState value)
{
    private ValueDigest? _digest;

    public TState Value => value;

    /// <summary>The content before any method has got the state.</summary>
    public ValueDigest Digest => _digest ??= ValueHasher.Of(value);

    /// <summary>Whether a step has led from it to another state.</summary>
    public bool WasLeft { get; set; }
}

/// <summary>A user's own state space, whose methods are checked for being functions of their arguments.</summary>
internal sealed class GuardedSpace<TState, TStep>(IStateSpace<TState, TStep> space, ModelGuard guard)
    : IUserSpace<GuardedState<TState>, TStep>
{
    private const ulong FirstCalls = 4096;
    private const ulong CallsPerSample = 64;

    private readonly bool _hasFingerprint = IsImplemented(new Func<TState, ulong>(space.Fingerprint));
    private ulong _calls;

    public int DepthMax => int.MaxValue;

    public IEnumerable<string> Coverage => ["Covered: every order of the steps.", "Not covered: endless cycles."];

    public bool DeclaresEnds { get; } = IsImplemented(new Predicate<TState>(space.IsValidEnd)) || RefuseUnusedEnds(space);

    public GuardedState<TState> Initial() => new(Call(nameof(Initial), state: null, space.Initial));

    public IEnumerable<TStep> Steps(GuardedState<TState> state)
    {
        foreach (TStep step in Call(nameof(Steps), state, () => space.Steps(state.Value).ToArray()))
        {
            yield return step;
        }

        RequireUnchanged("a method", state);
    }

    public GuardedState<TState> Next(GuardedState<TState> state, TStep step)
    {
        var next = new GuardedState<TState>(Call(nameof(Next), state, () => space.Next(state.Value, step)));
        state.WasLeft = state.WasLeft || next.Digest.Content != state.Digest.Content;
        return next;
    }

    public void Check(GuardedState<TState> state) => Call(nameof(Check), state, () =>
    {
        space.Check(state.Value);
        return true;
    });

    public bool IsGoal(GuardedState<TState> state) => Call(nameof(IsGoal), state, () => space.IsGoal(state.Value));

    public bool IsValidEnd(GuardedState<TState> state) => Call(nameof(IsValidEnd), state, () => space.IsValidEnd(state.Value));

    public ValueDigest DigestOf(GuardedState<TState> state) =>
        _hasFingerprint ? ValueDigest.Of(space.Fingerprint(state.Value)) : state.Digest;

    // A blocked thread is often modelled by a step that changes nothing. The search has taken all steps by now, but a replay has not.
    public bool HasStep(GuardedState<TState> state) => state.WasLeft || (guard.IsReplay && Steps(state).Any(step => Leaves(state, step)));

    public bool HasUnfollowedTimer(GuardedState<TState> state) => false;

    public bool AreEqual(GuardedState<TState> first, GuardedState<TState> second) => first.Digest.Content == second.Digest.Content;

    public string LineOf(TStep step) => ValueText.Of(step);

    public IEnumerable<string> Describe(GuardedState<TState> state) => [ValueText.Of(state.Value)];

    public void VerifyStates()
    {
        // Each state is verified after its last step.
    }

    private static bool IsImplemented(Delegate method) => method.Method.DeclaringType != typeof(IStateSpace<TState, TStep>);

    /// <summary>A class that only inherits the interface does not replace its default methods, and the compiler does not warn.</summary>
    private static bool RefuseUnusedEnds(object space) => space.GetType().GetMethod(nameof(IsValidEnd), [typeof(TState)]) is null
        ? false
        : throw new UsageException("its IsValidEnd is never called; add IStateSpace to the base types of the class that declares it");

    private static void RequireUnchanged(string method, GuardedState<TState>? state)
    {
        if (state is not null && ValueHasher.Of(state.Value) != state.Digest)
        {
            throw new ImpureStepException(
                $"{method} has changed the state that it was given, to {ValueText.Of(state.Value)}. "
                    + "Copy a collection before you change it.");
        }
    }

    private bool Leaves(GuardedState<TState> state, TStep step)
    {
        try
        {
            return Next(state, step).Digest.Content != state.Digest.Content;
        }
        catch (Exception failure) when (failure is not (UsageException or ImpureStepException))
        {
            // This violation is not one of the script.
            return true;
        }
    }

    private T Call<T>(string method, GuardedState<TState>? state, Func<T> call)
    {
        // The digest must be taken before the call can change the state.
        _ = state?.Digest;
        T first = guard.Returned(call());

        // A fixed interval could always meet the same step.
        if (!guard.RepeatsAllCalls && ++_calls > FirstCalls && StableHash.Mix(_calls) % CallsPerSample != 0)
        {
            return first;
        }

        RequireUnchanged(method, state);
        ValueDigest digest = ValueHasher.Of(first);
        T second = guard.Returned(call());
        return ValueHasher.Of(second) == digest
            ? first : throw ImpureStepException.OfDifference(method, ValueText.Of(first), ValueText.Of(second));
    }
}
