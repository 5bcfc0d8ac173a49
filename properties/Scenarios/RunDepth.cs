// Many small runs find more defects in the same time than a few long ones, but some defects need a long history. So each seed draws its
// size. The size counts steps, because the cost of a plan is hard to predict.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Properties;

/// <summary>Makes most runs small, and a few deep.</summary>
internal static class RunDepth
{
    private const int BrutalFactor = 3;

    /// <summary>Draws one of the sizes, which are equally likely. A recording without this choice gets the first.</summary>
    public static int Draw(PlanChoices choices, string profile, ReadOnlySpan<int> sizes) =>
        sizes[choices.DrawOptional("depth", sizes.Length)] * (profile == Profiles.Brutal ? BrutalFactor : 1);
}
