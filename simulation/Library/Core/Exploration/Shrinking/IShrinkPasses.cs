namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Knows what "smaller" means for one kind of plan, and proposes such cases to a <see cref="ShrinkLoop"/>.</summary>
internal interface IShrinkPasses
{
    /// <summary>Whether the first candidates start warm processes. That takes longer than many later runs, so it gets extra time.</summary>
    bool StartsProcesses => false;

    /// <summary>The steps after which a candidate no longer counts as smaller.</summary>
    long StepsMax(ShrinkLoop loop);

    /// <summary>Returns an equivalent of an accepted case that lists what its run has chosen, so that passes can edit that.</summary>
    FailingCase Settle(FailingCase accepted, ScenarioOutcome outcome) => accepted;

    /// <summary>See <see cref="ShrinkReport.IsOfOtherSchedule"/>.</summary>
    bool IsOfOtherSchedule(FailingCase smallest) => false;

    /// <summary>Runs the passes in their order.</summary>
    void Apply(ShrinkLoop loop);
}
