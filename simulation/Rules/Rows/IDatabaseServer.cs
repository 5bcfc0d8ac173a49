namespace SimGraph.Rules.Rows;

/// <summary>A simulated server whose rows are read.</summary>
internal interface IDatabaseServer
{
    string Name { get; }

    /// <summary>Its environment. The content of a file that <c>NAME_FILE</c> names is the value of <c>NAME</c>.</summary>
    IReadOnlyDictionary<string, string> Variables { get; }

    /// <summary>Returns the passwords in <see cref="Variables"/>, whose names vary between images, and the empty one.</summary>
    /// <param name="likeliest">The end of the name that comes first.</param>
    string[] Passwords(string likeliest) => Compute(() => Variables
        .Where(static variable => variable.Key.EndsWith("PASSWORD", StringComparison.Ordinal))
        .OrderByDescending(variable => variable.Key.EndsWith(likeliest, StringComparison.Ordinal))
        .Select(static variable => variable.Value)
        .Append(string.Empty).Distinct().ToArray());

    /// <summary>Whether the baseline names a table.</summary>
    bool IsAccepted(string table);

    IServerLink Connect();

    /// <summary>Runs code that hashes text or loads assemblies, which would otherwise influence the run. It must not block.</summary>
    T Compute<T>(Func<T> work);
}
