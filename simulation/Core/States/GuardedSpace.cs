namespace SimGraph.Simulation.States;

/// <summary>A user's own state space. Each method runs twice, and must give the same result and leave its state unchanged.</summary>
internal sealed class GuardedSpace<TState, TStep>(IStateSpace<TState, TStep> space) : IUserSpace<TState, TStep>
{
    public int DepthMax => int.MaxValue;

    public IEnumerable<string> Coverage => ["Covered: every order of the steps.", "Not covered: liveness."];

    public TState Initial() => Twice(nameof(Initial), state: default, space.Initial);

    public IEnumerable<TStep> Steps(TState state) => Twice(nameof(Steps), state, () => space.Steps(state).ToArray());

    public TState Next(TState state, TStep step) => Twice(nameof(Next), state, () => space.Next(state, step));

    public void Check(TState state) => Twice(nameof(Check), state, () =>
    {
        space.Check(state);
        return true;
    });

    public bool IsGoal(TState state) => Twice(nameof(IsGoal), state, () => space.IsGoal(state));

    public ulong Fingerprint(TState state) => space.Fingerprint(state);

    public string LineOf(TStep step) => ValueText.Of(step);

    public IEnumerable<string> Describe(TState state) => [ValueText.Of(state)];

    public void VerifyStates()
    {
        // Each call has already verified its state.
    }

    private static T Twice<T>(string method, TState? state, Func<T> call)
    {
        string before = ValueText.KeyOf(state);
        T first = call();
        if (ValueText.KeyOf(state) != before)
        {
            throw new ImpureStepException(
                $"{method} has changed the state that it was given, to {ValueText.Of(state)}. Copy a collection before you change it.");
        }

        string key = ValueText.KeyOf(first);
        T second = call();
        return ValueText.KeyOf(second) == key
            ? first : throw ImpureStepException.OfDifference(method, ValueText.Of(first), ValueText.Of(second));
    }
}
