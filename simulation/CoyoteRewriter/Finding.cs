using System.Globalization;

namespace SimGraph.CoyoteRewriter;

/// <summary>A refused form and its source location.</summary>
internal sealed record Finding(RefusedForm Form, string Method, string File, int Line, int Column)
{
    /// <summary>Uses the compiler's error format, so that builds and editors show the location.</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{File}({Line},{Column}): error FINE00{(int)Form.Harm}: {Method}: {Form.Name} is refused in code that Coyote rewrites: "
            + $"{Form.Why}. Instead, {Form.Instead}. See docs/coyote.md.");
}
