namespace SimGraph.Soak.Nightly.State;

/// <summary>What a session has answered when it checked whether a failure of tests is fixed.</summary>
internal sealed record StoredAnswer(bool IsFixed, string Text);
