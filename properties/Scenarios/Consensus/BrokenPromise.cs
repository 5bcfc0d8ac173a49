namespace SimGraph.Properties.Consensus;

/// <summary>A decision of one node that breaks a rule of the protocol, whether or not the run goes on to suffer from it.</summary>
/// <param name="What">Names the violation, without anything that is particular to the run.</param>
/// <param name="Detail">What the node did, as a sentence without its subject.</param>
/// <param name="Rule">The rule that it breaks.</param>
internal sealed record BrokenPromise(string What, string Detail, string Rule);
