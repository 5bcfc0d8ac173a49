// An earlier --picture or --trace is removed when the command starts. The files of --history, --output and shrink --test stay until there
// is a new one.

namespace SimGraph.Soak.Results;

/// <summary>The picture and the trace of a single run. Unlike a <see cref="ResultFile"/>, they have no form without a run.</summary>
internal static class RunExports
{
    /// <summary>Removes those of an earlier command, which could pass for this one's. A file of another kind is kept.</summary>
    public static void RemoveEarlier(string? picture, string? trace = null)
    {
        Remove(picture, "<!DOCTYPE");
        Remove(trace, "{\"traceEvents\"");
    }

    private static void Remove(string? path, string beginning)
    {
        OutputFile? file = path is null ? null : new OutputFile(path);
        if (file?.Beginning() is { } text && text.StartsWith(beginning, StringComparison.Ordinal))
        {
            file.TryDelete();
        }
    }
}
