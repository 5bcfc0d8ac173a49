namespace SimGraph.Hosting.Model.Programs;

/// <summary>The methods of the package SimGraph.Checks whose calls declare a probe.</summary>
internal static class CheckMethods
{
    public const string Sometimes = "Sometimes";
    public const string Reachable = "Reachable";
}
