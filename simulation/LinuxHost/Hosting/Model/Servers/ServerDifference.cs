namespace SimGraph.Hosting.Model.Servers;

/// <summary>A way in which an installed server differs from the image for which it stands in.</summary>
/// <param name="Text">A clause that names the difference.</param>
/// <param name="Remedy">An instruction that removes it.</param>
/// <param name="Errors">A regular expression for the error messages that it can cause; null if it causes none.</param>
internal sealed record ServerDifference(string Text, string Remedy, string? Errors)
{
    public const string UseImage = "save the image in a folder of SIMGRAPH_IMAGES";

    public static ServerDifference OfLocalServer { get; } = new(
        "a server on localhost accepts each login as a superuser, and creates its database without tables",
        "describe yours with --compose", Errors: null);

    /// <summary>Whether it can also change answers without an error.</summary>
    public bool ChangesAnswers { get; init; } = true;

    /// <summary>Whether the real machine lacks something, so that its errors are no finding of a system either.</summary>
    public bool IsOfMachine { get; init; }

    /// <summary>Whether its error ends a program. It then excuses only the exit of a machine that has printed it last.</summary>
    public bool EndsProgram { get; init; }
}
