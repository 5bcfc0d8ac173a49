using SimGraph.Rules.Calls;
using Xunit;

namespace SimGraph.Tests.Rules.Calls;

/// <summary>In each statement, <c>hunter2</c> is a secret and <c>tea</c> is harmless.</summary>
public sealed class SqlSecretsTests
{
    [Theory]
    [InlineData("INSERT INTO users (name, password) VALUES ('tea', 'hunter2'), ('tea', 'hunter2')")]
    [InlineData("INSERT INTO \"Users\" (\"SecurityStamp\", \"PasswordHash\", \"Name\") VALUES ('hunter2', 'hunter2', 'tea') RETURNING id")]
    [InlineData("INSERT INTO users (tags, password, name) VALUES (ARRAY['hunter2', 'hunter2'], 'hunter2', 'tea')")]
    [InlineData("INSERT INTO users (a, password, name) VALUES (f(1, 2), X'hunter2', 'tea'::text)")]
    [InlineData("INSERT INTO users ([first name], password, email) VALUES ('a', 'hunter2', 'tea')")]
    [InlineData("INSERT INTO users (2fa, `e-mail`, password, name) VALUES ('a', 'b', 'hunter2', 'tea')")]
    [InlineData("INSERT INTO products (name, shelf) VALUES ('Chocolate cookie', 'tea')")]
    [InlineData("INSERT INTO payments VALUES ('Authorized', 'tea')")]
    [InlineData("INSERT INTO payments (authorized_by, login_code) VALUES ('tea', 'hunter2')")]
    [InlineData("INSERT INTO outbox (payload, topic) VALUES ('{\"resetToken\":\"hunter2\"}', 'tea')")]
    [InlineData("UPDATE users SET salt = 'hunter2', password = 'hunter2' || 'hunter2' WHERE u.name IN ('tea', 'tea')")]
    [InlineData("UPDATE users SET password = 'secret hunter2', name = 'tea'")]
    [InlineData("UPDATE users SET password = 'hunter2'; INSERT INTO orders (item) VALUES ('tea')")]
    [InlineData("SELECT u.id, u.password FROM users AS u WHERE u.name = 'tea' AND reset_code = 'hunter2'")]
    [InlineData("UPDATE refresh_tokens SET status = 'tea' WHERE id = 'hunter2'")]
    [InlineData("SELECT 'hunter2' FROM t WHERE a = 'tea' -- it's the password")]
    public void Only_the_secret_values_of_a_statement_are_hidden(string sql) => Assert.Equal(
        sql.Split('\'').Count(static part => part == "tea"), Hide(sql).Split('\'').Count(static part => part == "tea"));

    [Theory]
    [InlineData("INSERT INTO users VALUES ('hunter2') RETURNING password")]
    [InlineData("INSERT INTO auth.sessions (id) VALUES ('hunter2')")]
    [InlineData("INSERT INTO settings (name, wert) VALUES ('Smtp:Password', 'hunter2')")]
    [InlineData("UPDATE settings SET wert = 'hunter2' WHERE name = 'api_key'")]
    [InlineData("SELECT 1 FROM users u, tokens t WHERE t.id = 'hunter2'")]
    [InlineData("SELECT 1 FROM (SELECT 1 FROM a WHERE b) AS c JOIN tokens t ON t.id = 'hunter2'")]
    [InlineData("SELECT 1 FROM (SELECT password AS p FROM users) AS u WHERE p = 'hunter2'")]
    [InlineData("SELECT check_password(given = 'hunter2', 'hunter2')")]
    [InlineData("SELECT 1 FROM users WHERE lower(password) = 'hunter2'")]
    [InlineData("SET @p = 'hunter2'; UPDATE users SET password = @p")]
    [InlineData("ALTER ROLE a WITH x = 'hunter2' PASSWORD 'hunter2'")]
    [InlineData(@"UPDATE users SET password = E'a\', name = \'hunter2', b = 'hunter2'")]
    [InlineData(@"UPDATE users SET path = 'c:\', password = 'hunter2'")]
    [InlineData("UPDATE users SET password = 'hunter2")]
    [InlineData(@"UPDATE users /* ann's */ SET password = 'hunter2', path = 'c:\x'")]
    [InlineData("UPDATE users SET a = $$it's$$, password = 'hunter2'")]
    [InlineData("UPDATE users SET password = $x$hunter2$x$")]
    [InlineData("UPDATE settings SET wert = 'hunter2' WHERE name = 'SMTP password'")]
    public void A_value_is_hidden_unless_its_column_is_known_to_be_harmless(string sql) =>
        Assert.Contains("'***'", Hide(sql), StringComparison.Ordinal);

    [Theory]
    [InlineData("INSERT INTO users (password, name) VALUES ($2, $1)", false, true)]
    [InlineData("UPDATE users SET password = ? WHERE name = ?", true, false)]
    [InlineData("SELECT 1 FROM users WHERE name = ANY ($1) AND (password = $2 OR name = $2)", false, true)]
    [InlineData("SELECT sign_in($1, $2)", true, true)]
    [InlineData("SELECT transfer($1, $2)", false, false)]
    public void A_parameter_is_hidden_like_a_literal(string sql, bool hidesFirst, bool hidesSecond) =>
        Assert.Equal((hidesFirst, hidesSecond), (new SqlSecrets(sql).HidesParameter(0), new SqlSecrets(sql).HidesParameter(1)));

    [Theory]
    [InlineData("SELECT name, password FROM users", "password", "'tea'")]
    [InlineData("SELECT name, salt FROM users WHERE token = $1", "salt", "'tea'")]
    [InlineData("SELECT * FROM users", "password", "'tea'")]
    [InlineData("SELECT name, x FROM tokens", "x", "'***'")]
    [InlineData("SELECT name, password x FROM users", "x", "'***'")]
    [InlineData("SELECT name, a || password FROM users", "?column?", "'***'")]
    [InlineData("SELECT name, (SELECT password FROM users) AS x FROM t", "x", "'***'")]
    [InlineData("SELECT name, x FROM t UNION SELECT name, password FROM users", "x", "'***'")]
    [InlineData("SELECT name, x FROM settings WHERE name = 'api_key'", "x", "'***'")]
    public void A_result_keeps_the_columns_that_no_secret_can_reach(string sql, string secretColumn, string shown) =>
        Assert.Equal([shown, "'***'"], new SqlSecrets(sql).HideRow(["name", secretColumn], ["'tea'", "'hunter2'"]));

    [Fact]
    public void A_value_of_a_result_may_name_a_secret() =>
        Assert.Equal(["7", "'***'", "'***'"], new SqlSecrets("SELECT * FROM t").HideRow(["id", "a", "b"], ["7", "'api_key'", "'hunter2'"]));

    [Fact]
    public void The_name_of_a_call_has_no_value_even_after_an_apostrophe_in_a_comment() =>
        Assert.Equal("UPDATE t /* ann s */ SET a = ?", SqlText.ShapeOf("UPDATE t /* ann's */ SET a = 'hunter2'"));

    private static string Hide(string sql)
    {
        string text = new SqlSecrets(sql).Text;
        Assert.DoesNotContain("hunter2", text, StringComparison.Ordinal);
        return text;
    }
}
