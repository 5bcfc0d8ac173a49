namespace SimGraph.Simulation.States;

/// <summary>
/// A finite state machine for <c>simgraph states</c> and <see cref="StateTest"/>, which visit all its states. For nodes that exchange
/// messages, derive from <see cref="Protocol{TState, TMessage}"/> instead: it supplies the network, the timers and the crashes.
/// </summary>
/// <typeparam name="TState">The state of the whole system. No method may change one.</typeparam>
/// <typeparam name="TStep">Something that can happen. A script names it by its content.</typeparam>
public interface IStateSpace<TState, TStep>
{
    /// <summary>Returns the state in which every execution begins.</summary>
    TState Initial();

    /// <summary>Lists all that can happen in a state.</summary>
    IEnumerable<TStep> Steps(TState state);

    /// <summary>Returns the state after a step, which must depend only on the arguments. An exception is a violation.</summary>
    TState Next(TState state, TStep step);

    /// <summary>Throws if a state violates an invariant.</summary>
    void Check(TState state);

    /// <summary>Whether the system has done something useful. A search that reaches no such state is inconclusive.</summary>
    bool IsGoal(TState state);

    /// <summary>Whether a state that no step changes is intended. If you implement this, any other such state is a deadlock.</summary>
    bool IsValidEnd(TState state) => true;

    /// <summary>
    /// Of the states with one fingerprint, only the first is visited. The default covers all fields, and the items of collections. Replace
    /// it only to merge states that behave alike, such as those that differ in the names of the nodes.
    /// </summary>
    ulong Fingerprint(TState state) => ValueHasher.Of(state).Content;
}
