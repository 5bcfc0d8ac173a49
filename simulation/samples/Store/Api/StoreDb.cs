using Microsoft.EntityFrameworkCore;

namespace Store.Api;

public sealed class StoreDb(DbContextOptions<StoreDb> options) : DbContext(options)
{
    public DbSet<Account> Accounts => Set<Account>();

    public DbSet<Coupon> Coupons => Set<Coupon>();

    public DbSet<Invoice> Invoices => Set<Invoice>();

    public DbSet<Order> Orders => Set<Order>();

    public DbSet<Product> Products => Set<Product>();

    public DbSet<Review> Reviews => Set<Review>();

    public Task CreditAsync(int account, int amount) =>
        Accounts.Where(row => row.Id == account)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Balance, row => row.Balance + amount));

    protected override void OnModelCreating(ModelBuilder modelBuilder) =>
        modelBuilder.Entity<Review>().HasIndex(row => row.Token).IsUnique();
}

/// <summary>The same database, with EF Core's retries after transient errors.</summary>
internal sealed class RetryingDb(DbContextOptions<RetryingDb> options) : DbContext(options)
{
    public DbSet<Review> Reviews => Set<Review>();
}
