namespace SimGraph.Rules.Trials;

/// <summary>One call of an actor.</summary>
/// <param name="Call">See <see cref="RequestTrial.Call"/>.</param>
/// <param name="Occurrence">How many calls with this name precede it, since the actor has got its turn.</param>
internal sealed record CallPosition(string Call, int Occurrence);
