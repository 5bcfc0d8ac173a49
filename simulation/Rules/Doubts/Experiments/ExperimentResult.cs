namespace SimGraph.Rules.Doubts.Experiments;

/// <summary>What a trial shows about the condition of a doubt.</summary>
/// <param name="Helps">Null if the trial has not tried the condition.</param>
/// <param name="Sentence">What the finding says about it, if its other lines do not.</param>
internal readonly record struct ExperimentResult(bool? Helps, string? Sentence = null);
