namespace SimGraph.Simulation.States;

/// <summary>The user's code is not a function of its arguments, or changes what the search has stored. No verdict can be trusted.</summary>
internal sealed class ImpureStepException(string message) : Exception(message)
{
    public static ImpureStepException OfDifference(string method, string first, string second) => new(
        $"{method} has given two results for the same input. It must not use a clock, random numbers, or data outside the state."
            + $"\n  first:  {first}\n  second: {second}");
}
