using System.Text;
using SimGraph.Hosting;
using Xunit;
using static SimGraph.Tests.Hosting.Compose.ComposeFolder;

namespace SimGraph.Tests.Hosting.Compose;

public sealed class ComposeSyntaxTests : IDisposable
{
    private readonly ComposeFolder _folder = new() { Variables = { ["SET"] = "value", ["EMPTY"] = string.Empty } };

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("$SET/${SET}x", "value/valuex")]
    [InlineData("${UNSET:-a}${EMPTY:-b}${SET:-c}", "abvalue")]
    [InlineData("${UNSET-a}${EMPTY-b}", "a")]
    [InlineData("${UNSET:+a}${EMPTY:+b}${SET:+c}", "c")]
    [InlineData("${UNSET+a}${EMPTY+b}", "b")]
    [InlineData("${SET:?no}${EMPTY?no}", "value")]
    [InlineData("${UNSET:-${EMPTY:-$SET}}!", "value!")]
    [InlineData("${SET:-${UNSET:?not evaluated}}", "value")]
    [InlineData("""${UNSET:-{"a":{"b":1}}}""", """{"a":{"b":1}}""")]
    [InlineData("$$SET $${SET} 5$ $1 $", "$SET ${SET} 5$ $1 $")]
    public void Variables_are_interpolated(string text, string expected) =>
        Assert.Equal(expected, _folder.App($"{Head}    environment: {{ A: '{text}' }}").Program.Environment["A"]);

    [Fact]
    public void The_process_overrides_dot_env_and_unset_variables_are_noted()
    {
        _folder.Write(".env", "SET=file\nOWN=${SET}-own");
        HostedSystem system = _folder.Load($"{Head}    command: [$SET, $OWN, $LOST]");
        Assert.Equal(["value", "value-own", string.Empty], system.Services[1].Program.Arguments);
        Assert.Equal("1.yaml:4: variables that are not set count as empty: LOST", _folder.Shorten(Assert.Single(system.Notes)));
    }

    [Theory]
    [InlineData("A=plain text # comment", "plain text")]
    [InlineData("export A = a#b", "a#b")]
    [InlineData("A: $SET", "value")]
    [InlineData("A=", "")]
    [InlineData("""A="\a\b\f\v\0123\x41" """, "\a\b\f\vS\\x41")]
    [InlineData("B=1\r\n\r\n# comment\r\nA=${B}2\r\n", "12")]
    [InlineData("""A='$SET\t # it\'s' # comment""", """$SET\t # it's""")]
    [InlineData("""A="$SET\t\"\$SET\" \\" """, "value\t\"$SET\" \\")]
    [InlineData("A=\"one\ntwo\"\nB=3", "one\ntwo")]
    [InlineData("Logging:Level=x\nA=http://a/?b=c", "http://a/?b=c")]
    public void Files_of_variables_follow_the_quoting_rules(string text, string expected)
    {
        _folder.Write("a.env", text);
        Assert.Equal(expected, _folder.App($"{Head}    env_file: a.env").Program.Environment["A"]);
    }

    [Fact]
    public void Environment_overrides_later_files_which_override_earlier_files()
    {
        _folder.Write("a.env", "A=a\nB=a\nC=a\nGONE=a");
        _folder.Write("b.env", "B='$b'\nC=b");
        IReadOnlyDictionary<string, string> variables = _folder.App(Head + """
                env_file: [a.env, { path: b.env, format: raw }, { path: none.env, required: false }]
                environment: [C=c=d, SET, GONE]
            """).Program.Environment;
        Assert.Equal(("a", "'$b'", "c=d", "value"), (variables["A"], variables["B"], variables["C"], variables["SET"]));
        Assert.False(variables.ContainsKey("GONE"));
    }

    // The expected values in this and the next two tests follow `docker compose config`.
    [Theory]
    [InlineData("True|FALSE|tRue|yes", "true|false|tRue|yes")]
    [InlineData("0|+1|0123|089|0o17|-0x1f|0b101|1_000|_1|12345678901234567890", "0|1|83|89|15|-31|5|1000|_1|12345678901234567890")]
    [InlineData("1.10|1.|.5|1e3|1E-5|0.0001|100000.0|20000000.5|1e999", "1.1|1|0.5|1000|1e-05|0.0001|100000|2.00000005e+07|1e999")]
    [InlineData("123456789012345678901234", "1.2345678901234569e+23")]
    [InlineData("2026-1-2|2026-01-02T03:04:05.120+02:00", "2026-01-02 00:00:00 +0000 UTC|2026-01-02 03:04:05.12 +0200 +0200")]
    [InlineData("2026-01-02T03:04:05Z|2026-01-02 03:04:05", "2026-01-02 03:04:05 +0000 UTC|2026-01-02 03:04:05 +0000 UTC")]
    [InlineData("2026-13-02|2026-01-02T03:04:05|00:00:30|1.2.3|5d", "2026-13-02|2026-01-02T03:04:05|00:00:30|1.2.3|5d")]
    [InlineData("'1.10'|!!str 1.10|${UNSET:-1.10}", "1.10|1.10|1.10")]
    public void Values_without_quotes_have_the_types_of_YAML(string values, string expected) => Assert.Equal(
        expected.Split('|'),
        values.Split('|').Select(value => _folder.App($"{Head}    environment:\n      A: {value}").Program.Environment["A"]));

    [Fact]
    public void A_file_of_variables_refers_to_the_project_then_to_the_service_and_then_to_itself()
    {
        _folder.Write("a.env", "OWN=file\nFILE=file\nA=$SET $OWN $FILE");
        HostedService app = _folder.App($"{Head}    env_file: a.env\n    environment: [SET=own, OWN=own]");
        Assert.Equal("value own file", app.Program.Environment["A"]);
    }

    [Fact]
    public void The_dot_env_of_a_folder_selects_its_files()
    {
        _folder.Variables["COMPOSE_FILE"] = "of-the-working-folder.yaml";
        _folder.Write(".env", "COMPOSE_PATH_SEPARATOR=;\nCOMPOSE_FILE=_My.App/a.yaml;b.yaml\nA=outer");
        _folder.Write("_My.App/.env", "A=inner\nB=inner");
        _folder.Write("_My.App/a.yaml", "services: { app: { build: ../App, command: $A $B $COMPOSE_PROJECT_NAME } }");
        Assert.Equal("there is no file b.yaml, which COMPOSE_FILE names", _folder.ErrorOf(() => _folder.LoadFiles(".")));

        _folder.Write("b.yaml", "x-simgraph: { workload: app }");
        Assert.Equal(["outer", "inner", "myapp"], _folder.LoadFiles(".").Services[0].Program.Arguments);
    }

    [Fact]
    public void Own_keys_override_merged_keys_and_earlier_aliases_override_later_ones()
    {
        IReadOnlyDictionary<string, string> variables = _folder.App($$"""
            x-a: &a { A: a, B: a }
            x-b: &b { B: b, C: &text b }
            {{Head}}    environment: { A: no, <<: [*a, *b], D: *text, E: 1.10, F: "null" }
            """).Program.Environment;
        Assert.Equal(["no", "a", "b", "b", "1.1", "null"], "ABCDEF".Select(name => variables[$"{name}"]));
    }

    [Theory]
    [InlineData("utf-8", "\r\n")]
    [InlineData("utf-16", "\r\n")]
    [InlineData("utf-16BE", "\r")]
    public void Byte_order_marks_and_line_ends_do_not_matter(string encoding, string lineEnd)
    {
        string text = $"{Head}    command: >\n      größe\n      2\n".ReplaceLineEndings(lineEnd);
        File.WriteAllText(_folder.PathOf("windows.yaml"), text, Encoding.GetEncoding(encoding));
        Assert.Equal(["größe", "2"], _folder.LoadFiles("windows.yaml", "test.yaml").Services[0].Program.Arguments);
    }

    [Theory]
    [InlineData("", "1.yaml:1: the file is empty")]
    [InlineData("# nothing\n---\n", "1.yaml:1: the file is empty")]
    [InlineData("- app", "1.yaml:1: a Compose file is a mapping")]
    [InlineData("services:\n\tapp: {}", "1.yaml:2: invalid YAML")]
    [InlineData("# shop\nservices:\n  app:\n\tbuild: App\n    init: true", "1.yaml:4: invalid YAML")]
    [InlineData(Head + "\timage: x", "1.yaml:4: invalid YAML")]
    [InlineData(Head + "    image:\u00A0x\n    init: true", "1.yaml:4: invalid YAML")]
    [InlineData("```yaml\n" + Head, "1.yaml:1: invalid YAML")]
    [InlineData(Head + "    build: Other", "1.yaml:4: the key 'build' is already defined in line 3")]
    [InlineData(Head + "   image: x", "1.yaml:4: invalid YAML")]
    [InlineData(Head + "    command: [a\n    image: x", "1.yaml:4: invalid YAML")]
    [InlineData(Head + "    command: \0", "1.yaml:4: this line is not text in UTF-8")]
    [InlineData("x-a: &a [*a]", "1.yaml:1: no anchor &a is complete before this line")]
    [InlineData(Head + "    command: !overide []", "1.yaml:4: unknown tag '!overide'; did you mean '!override'?")]
    [InlineData(Head + "    command: ${UNSET:?set it}", "1.yaml:4: the variable UNSET is required: set it")]
    [InlineData(Head + "    command: ${SET", "1.yaml:4: '${SET' is not of the form ${NAME}")]
    [InlineData(Head + "    command: say 'a", "1.yaml:4: a ' is not closed")]
    [InlineData(Head + "    env_file: none.env", "1.yaml:4: there is no file none.env")]
    [InlineData(Head + "    env_file: App/App.csproj", "App/App.csproj:1: this line is not of the form NAME=VALUE")]
    [InlineData(Head + "    environment:\n      - A: b", "1.yaml:5: each item of 'environment' must be NAME=VALUE")]
    public void Malformed_input_is_reported_with_its_line(string text, string expected) =>
        Assert.StartsWith(expected, _folder.ErrorOf(() => _folder.Load(text)), StringComparison.Ordinal);

    [Fact]
    public void Input_beyond_the_limits_is_refused()
    {
        string Lines(Func<int, string> line) => string.Concat(Enumerable.Range(1, 60).Select(line));
        void Refused(string text, string reason) =>
            Assert.Contains(reason, _folder.ErrorOf(() => _folder.Load(text)), StringComparison.Ordinal);

        Refused($"x-0: &a0 a\n{Lines(static i => $"x-{i}: &a{i} [*a{i - 1}, *a{i - 1}]\n")}", "larger than 16 MiB");
        Refused($"x-0: &a0 a\n{Lines(static i => $"x-{i}: &a{i} [*a{i - 1}]\n")}", "nested more than 50 levels");
        Refused($"x-a: {new string('[', 100_000)}", "nested more than 50 levels");
        Refused($"x-a: {Lines(static _ => "${A:-")}{new string('}', 60)}", "nested more than 50 levels");
        Refused(new string('#', 2 << 20), "1.yaml is larger than 1 MiB");
        _folder.Write(".env", $"A=a\n{Lines(static _ => "A=$A$A\n")}");
        Refused(Head, "larger than 16 MiB");
    }
}
