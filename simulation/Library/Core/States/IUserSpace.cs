namespace SimGraph.Simulation.States;

/// <summary>A state space of a user's code, with what a report needs to say about it.</summary>
internal interface IUserSpace<TState, TStep> : IStateSpace<TState, TStep>
{
    /// <summary>The depth at which the space counts as infinite.</summary>
    int DepthMax { get; }

    /// <summary>What a complete search has covered, and what not.</summary>
    IEnumerable<string> Coverage { get; }

    /// <summary>Whether the model says which states without a step are intended.</summary>
    bool DeclaresEnds { get; }

    /// <summary>Takes the place of the fingerprint.</summary>
    ValueDigest DigestOf(TState state);

    /// <summary>Whether anything but a fault can happen in a state. A search asks after it has taken the steps of that state.</summary>
    bool HasStep(TState state);

    /// <summary>Whether a timer is set that leads to no further state, because a bound forbids it or it only sets itself again.</summary>
    bool HasUnfollowedTimer(TState state);

    /// <summary>Compares the whole content, also what a model's own fingerprint leaves out.</summary>
    bool AreEqual(TState first, TState second);

    /// <summary>The line of a script.</summary>
    string LineOf(TStep step);

    /// <summary>Describes a state, with one line for each part that changes on its own.</summary>
    IEnumerable<string> Describe(TState state);

    /// <exception cref="ImpureStepException">The user's code has changed a stored state.</exception>
    void VerifyStates();
}
