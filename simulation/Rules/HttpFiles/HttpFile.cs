namespace SimGraph.Rules.HttpFiles;

/// <summary>A file of requests, as Visual Studio, Rider and REST Client for VS Code save it.</summary>
/// <param name="Path">Its path from the folder of the project.</param>
internal sealed record HttpFile(string Path)
{
    public List<HttpEntry> Entries { get; } = [];

    public List<(int Line, string Name, string Value)> Variables { get; } = [];

    /// <summary>What is not supported. The rest of the file still runs.</summary>
    public List<(int Line, string Text)> Problems { get; } = [];

    /// <summary>Returns the last definition before a line, or else the first after it; null if there is none.</summary>
    public string? VariableAt(int line, string name) =>
        Variables.FindLast(one => one.Name == name && one.Line < line).Value ?? Variables.Find(one => one.Name == name).Value;

    /// <summary>Returns a path that is relative to this file as one that is relative to the project.</summary>
    public string Beside(string relative) => System.IO.Path.Join(System.IO.Path.GetDirectoryName(Path), relative.Replace('\\', '/'));
}
