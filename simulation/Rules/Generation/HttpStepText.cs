using System.Text;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.HttpFiles;

namespace SimGraph.Rules.Generation;

/// <summary>
/// Writes a step in the syntax of <c>.http</c> files. The search sends that very text, so a file does what the search has seen.
/// </summary>
internal static class HttpStepText
{
    public const string Host = "@host = http://localhost:5000\n";

    public static string Of(RequestStep step)
    {
        if (step.Route is not { Shape: var shape })
        {
            return $"\n###\n{HttpEntry.Run} ./{step.Name}\n";
        }

        ILookup<InputPlace, RouteInput> given = step.GivenInputs()
            .Where(static input => input.Place == InputPlace.Body || !input.IsContainer).ToLookup(static input => input.Place);
        string path = given[InputPlace.Path].Aggregate(
            shape.Template, (text, input) => text.Replace($"{{{input.Name}}}", InUrl(step, input), StringComparison.OrdinalIgnoreCase));
        string query = string.Join('&', shape.FixedQuery.Concat(given[InputPlace.Query].Select(one => $"{one.Field}={InUrl(step, one)}")));
        IEnumerable<string> lines =
        [
            string.Empty, "###", $"# @name {step.FullName}",
            .. step.IsOfSecondUser ? ["# @no-cookie-jar", "# @cookie-jar bert"] : (string[])[],
            $"{shape.Method} {{{{host}}}}{path}{(query is [] ? null : "?")}{query}",
            .. shape.FixedHeaders,
            .. given[InputPlace.Header].Select(input => input.Name is [] ? Json(step, input) : $"{input.Name}: {Bare(step, input)}"),
            .. given[InputPlace.Body].FirstOrDefault() is { } body
                ? [$"Content-Type: {ContentTypeOf(body, shape)}{shape.ContentTypeSuffix}", string.Empty, Json(step, body)]
                : Form(step, [.. given[InputPlace.Form]]),
        ];
        return string.Concat(lines.Select(static line => $"{line}\n"));
    }

    /// <summary>Replaces the placeholders of an <see cref="InputValue"/>.</summary>
    public static string Fill(RequestStep step, InputValue value)
    {
        int user = step.IsOfSecondUser ? 1 : 0, number = (step.Route!.Number * 10) + (step.Variant * 2) + user;
        return new StringBuilder(value.Text)
            .Replace(InputValue.User, step.IsOfSecondUser ? "bert" : "anna")
            .Replace(InputValue.UserNumber, $"{user + 1}")
            .Replace(InputValue.Letters, $"{LetterOf(number / 26 / 26)}{LetterOf(number / 26)}{LetterOf(number)}")
            .Replace(InputValue.Digits, $"{1000 + (number % 9000)}")
            .Replace(InputValue.SourceName, value.Source is null ? null : step.Resolve(value.Source).FullName).ToString();

        static char LetterOf(int digit) => (char)('a' + (digit % 26));
    }

    private static string ContentTypeOf(RouteInput body, RouteShape shape) => shape.ContentType switch
    {
        null when body.Kind == InputKind.Patch => RouteShape.JsonPatch,
        var declared => declared is null || RouteShape.IsForm(declared) ? RouteShape.Json : declared,
    };

    private static IEnumerable<string> Form(RequestStep step, RouteInput[] fields)
    {
        if (fields is [])
        {
            return [];
        }

        // A parameter and a member of the model may have the same key, as "id" and "Id" do.
        // A field without a key only makes the body a form.
        IEnumerable<RouteInput> named = fields.Where(static field => field.Field is not []).DefaultIfEmpty(fields[0]);
        fields = [.. named.DistinctBy(static field => field.Field, StringComparer.OrdinalIgnoreCase)];
        return step.Route!.Shape.ContentType == RouteShape.Multipart || fields.Any(static field => field.Kind == InputKind.File)
            ? Multipart(step, fields)
            : [$"Content-Type: {RouteShape.UrlEncoded}", string.Empty, string.Join("\n&", fields.Select(Encoded))];

        string Encoded(RouteInput field) => $"{field.Field}={InUrl(step, field)}";
    }

    private static IEnumerable<string> Multipart(RequestStep step, RouteInput[] fields) =>
    [
        "Content-Type: multipart/form-data; boundary=part", string.Empty,
        .. from field in fields
           let file = field.Kind == InputKind.File ? Bare(step, field).Split(' ') : null
           let details = file is [var name, var type] ? $"; filename=\"{name}\"\nContent-Type: {type}" : null
           select $"--part\nContent-Disposition: form-data; name=\"{field.Field}\"{details}\n\n{Bare(step, field)}",
        "--part--",
    ];

    private static string Bare(RequestStep step, RouteInput input) => Json(step, input).Trim('"');

    private static string InUrl(RequestStep step, RouteInput input) =>
        Bare(step, input) is var text && text.Contains("{{", StringComparison.Ordinal) ? text : Uri.EscapeDataString(text);

    private static RouteInput? ConfirmedBy(RequestStep step, RouteInput input) => input.Confirms is null ? null
        : (step.Route!.Inputs.FirstOrDefault(parent => parent.Children.Contains(input))?.Children ?? step.Route.Shape.Inputs)
            .Find(sibling => sibling.DeclaredName == input.Confirms && step[sibling] != InputValue.Omitted);

    private static string Json(RequestStep step, RouteInput input, string indent = "")
    {
        if (step[input] != InputValue.Filled)
        {
            return Fill(step, step[ConfirmedBy(step, input) ?? input]);
        }

        IEnumerable<RouteInput> children = step.ChildrenOf(input).Where(child => step[child] != InputValue.Omitted);
        if (input.Kind == InputKind.List)
        {
            return $"[{string.Concat(children.Select(item => Json(step, item, indent)))}]";
        }

        string inner = $"{indent}  ";
        if (input.Kind == InputKind.Patch)
        {
            IEnumerable<string> operations = children.Select(child =>
                $"\n{inner}{{ \"op\": \"replace\", \"path\": \"/{child.Field}\", \"value\": {Json(step, child, inner)} }}");
            return $"[{string.Join(',', operations)}\n{indent}]";
        }

        IEnumerable<string> members = children.Select(child => $"\n{inner}\"{child.Field}\": {Json(step, child, inner)}");
        return "{" + string.Join(',', members) + $"\n{indent}" + "}";
    }
}
